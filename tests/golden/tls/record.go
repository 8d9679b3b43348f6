// Records what etcd and etcdctl do with generated certificate chains; see README.md.
//
//	go run record.go CHAINS ETCD ETCDCTL > verdicts.tsv
package main

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func blocks(file string) (all []*pem.Block) {
	for block, rest := pem.Decode(must(os.ReadFile(file))); block != nil; block, rest = pem.Decode(rest) {
		all = append(all, block)
	}
	return all
}

// The certificates are not parsed, so that malformed ones are sent too.
func identity(folder string) []tls.Certificate {
	var own tls.Certificate
	for _, block := range blocks(folder + "/sent.pem") {
		own.Certificate = append(own.Certificate, block.Bytes)
	}
	own.PrivateKey, _ = x509.ParsePKCS8PrivateKey(blocks(folder + "/key.pem")[0].Bytes)
	return []tls.Certificate{own}
}

func freeAddress() string {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	defer listener.Close()
	return listener.Addr().String()
}

func served(address string, own []tls.Certificate) bool {
	connection, err := tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true,
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &own[0], nil }})
	if err != nil {
		return false
	}
	defer connection.Close()
	fmt.Fprint(connection, "GET /version HTTP/1.1\r\nHost: h\r\n\r\n")
	status, _ := bufio.NewReader(connection).ReadString('\n')
	return strings.Contains(status, " 200 ")
}

// etcdctl takes the host from the name of a Unix socket, so no name has to be resolved.
func trusted(etcdctl, host string, own []tls.Certificate) bool {
	socket := net.JoinHostPort(host, "1")
	listener := must(net.Listen("unix", socket))
	defer listener.Close()
	client := exec.Command(etcdctl, "--cacert=all.pem", "--dial-timeout=60s", "--endpoints=unixs:"+socket, "get", "a")
	must(0, client.Start())
	defer client.Wait()
	defer client.Process.Kill()
	connection := tls.Server(must(listener.Accept()), &tls.Config{NextProtos: []string{"h2"},
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return &own[0], nil }})
	defer connection.Close()
	return connection.Handshake() == nil
}

func main() {
	must(0, os.Chdir(os.Args[1]))
	count := len(must(filepath.Glob("*/recipe")))
	var all []byte
	for i := range count {
		for _, block := range blocks(strconv.Itoa(i) + "/trusted.pem") {
			// etcd does not start with an authority that it cannot parse.
			if _, err := x509.ParseCertificate(block.Bytes); err == nil {
				all = append(all, pem.EncodeToMemory(block)...)
			}
		}
	}
	must(0, os.WriteFile("all.pem", all, 0o600))
	client, peer := freeAddress(), freeAddress()
	etcd := exec.Command(os.Args[2], "--data-dir=data", "--log-outputs=etcd.log",
		"--listen-client-urls=https://"+client, "--advertise-client-urls=https://"+client,
		"--listen-peer-urls=https://"+peer, "--initial-advertise-peer-urls=https://"+peer,
		"--initial-cluster=default=https://"+peer,
		"--cert-file=0/sent.pem", "--key-file=0/key.pem", "--trusted-ca-file=all.pem",
		"--peer-cert-file=0/sent.pem", "--peer-key-file=0/key.pem", "--peer-trusted-ca-file=all.pem")
	must(0, etcd.Start())
	defer etcd.Process.Kill()
	for !served(client, identity("0")) {
		time.Sleep(time.Second)
	}
	word := map[bool]string{true: "yes", false: "no"}
	fmt.Println("client\tpeer\tserver\trecipe")
	for i := range count {
		own := identity(strconv.Itoa(i))
		recipe := string(must(os.ReadFile(strconv.Itoa(i) + "/recipe")))
		_, host, named := strings.Cut(recipe, " host=")
		if !named {
			host = "127.0.0.1"
		}
		fmt.Printf("%s\t%s\t%s\t%s\n", word[served(client, own)], word[served(peer, own)],
			word[trusted(os.Args[3], host, own)], recipe)
	}
}
