package kv.plugin.metrics.prometheus;

import com.sun.management.UnixOperatingSystemMXBean;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Process metrics that etcd has and the library lacks: network traffic, the limit of the address
/// space, and open files under etcd's names. Values that the system does not provide are omitted.
final class ProcessExports extends Collector {

    /// Go's value for "no limit": the largest unsigned 64-bit integer.
    private static final double UNLIMITED = 0x1p64;

    private static final Path NETWORK = Path.of("/proc/self/net/netstat");
    private static final Path LIMITS = Path.of("/proc/self/limits");

    private final OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();

    @Override
    public List<MetricFamilySamples> collect() {
        List<MetricFamilySamples> families = new ArrayList<>();
        addFiles(families);
        addAddressSpace(families);
        addNetwork(families);
        return families;
    }

    private void addFiles(List<MetricFamilySamples> families) {
        if (system instanceof UnixOperatingSystemMXBean os) {
            families.add(new GaugeMetricFamily("os_fd_used",
                    "The number of used file descriptors.", os.getOpenFileDescriptorCount()));
            families.add(new GaugeMetricFamily("os_fd_limit",
                    "The file descriptor limit.", os.getMaxFileDescriptorCount()));
        }
    }

    private static void addAddressSpace(List<MetricFamilySamples> families) {
        for (String line : lines(LIMITS)) {
            if (line.startsWith("Max address space")) {
                String soft = line.substring("Max address space".length()).strip().split(" ")[0];
                families.add(new GaugeMetricFamily("process_virtual_memory_max_bytes",
                        "Maximum amount of virtual memory available in bytes.",
                        soft.equals("unlimited") ? UNLIMITED : Double.parseDouble(soft)));
            }
        }
    }

    /// Parses `/proc/self/net/netstat`, which consists of pairs of lines: first the names, then the
    /// values.
    private static void addNetwork(List<MetricFamilySamples> families) {
        List<String> ip = lines(NETWORK).stream()
                .filter(line -> line.startsWith("IpExt:")).toList();
        if (ip.size() != 2) {
            return;
        }
        List<String> names = Arrays.asList(ip.getFirst().split(" "));
        List<String> values = Arrays.asList(ip.getLast().split(" "));
        int in = names.indexOf("InOctets");
        int out = names.indexOf("OutOctets");
        if (in < 0 || out < 0) {
            return;
        }
        families.add(new CounterMetricFamily("process_network_receive_bytes_total",
                "Number of bytes received by the process over the network.",
                Double.parseDouble(values.get(in))));
        families.add(new CounterMetricFamily("process_network_transmit_bytes_total",
                "Number of bytes sent by the process over the network.",
                Double.parseDouble(values.get(out))));
    }

    private static List<String> lines(Path file) {
        try {
            return Arrays.asList(Files.readString(file, StandardCharsets.ISO_8859_1).split("\n"));
        } catch (IOException e) {
            return List.of();
        }
    }
}
