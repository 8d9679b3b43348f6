# Part of install.sh: pastes the commands that kvd init prints, with real SSH, rsync and systemd.
# shellcheck shell=sh disable=SC2154 # install.sh sets the variables

# follow FOLDER ARGUMENT...: runs kvd init and all its steps, of which the last is the check.
follow() {
    folder=$1
    shift
    say "kvd init $*"
    inside kvd init "$@" --dir "$folder" >"$work/steps"
    grep -q '^     kvd init check' "$work/steps" || fail "kvd init $* prints no check"
    printf 'secret\nsecret\n' | inside sh -exc "$(sed -n 's/^     //p' "$work/steps")" \
        || fail "a step of kvd init $*"
}

# abandon FOLDER ARGUMENT...: runs the steps of kvd init that can be undone, and then the way back.
abandon() {
    folder=$1
    shift
    say "kvd init $*, and the way back"
    inside kvd init "$@" --dir "$folder" >"$work/steps"
    limit=$(sed -n 's/^Step \([0-9]*\) cannot be undone.*/\1/p' "$work/steps")
    inside sh -exc "$(sed -n "/^$limit\\. /q; s/^     //p" "$work/steps")" || fail "a step"
    inside sh -exc "$(sed -n '/^To go back/,$s/^    //p' "$work/steps")" || fail "the way back"
}

boot
inside dpkg --install /root/new.deb
inside ip address add 192.0.2.1/32 dev lo
inside sh -ec 'ssh-keygen -q -t ed25519 -N "" -f /root/.ssh/id_ed25519
    cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys
    ssh-keyscan 192.0.2.1 >/root/.ssh/known_hosts
    echo umask 077 >/root/.bashrc
    ssh -n root@192.0.2.1 umask | grep -qx 0077'

follow /root/usual m1=192.0.2.1
expect OK /root/usual/admin/run kvsh put greeting usual
follow /root/usual revoke m1
follow /root/usual set max-txn-ops=200
abandon /root/usual recover m1
expect usual /root/usual/admin/run kvsh get greeting --rev 2
follow /root/usual recover m1
expect usual /root/usual/admin/run kvsh get greeting

say "own directories, a new machine, and a snapshot behind a link"
follow /root/own m1=192.0.2.1 --config-dir /srv/own/etc --data-dir /srv/own/data
expect OK /root/own/admin/run kvsh put greeting own
inside /root/own/admin/run kvd snapshot save /root/saved.db
inside ln -s saved.db /root/latest.db
abandon /root/own restore --snapshot /root/latest.db
expect own /root/own/admin/run kvsh get greeting --rev 2
inside systemctl stop kvd
rm -r "$root/srv/own"
follow /root/own restore --snapshot /root/latest.db
expect own /root/own/admin/run kvsh get greeting
refused compacted /root/own/admin/run kvsh get greeting --rev 2
