# Part of kvd-move-from-etcd: the steps that change the machine. Each step can be repeated, and each
# direction can follow an interruption of the other. While the files change, neither server can
# start, even at a boot: etcd is masked, and kvd's unit refuses the file "unfinished".
# shellcheck shell=bash disable=SC2154 # kvd-move-from-etcd and the record set the variables

drop_in=$units/kvd.service.d/etcd.conf

switch_to_kvd() {
    stop_servers
    set_previous_store_aside
    # A purge of etcd-server after an interruption has deleted the user.
    if id "$etcd_user" >/dev/null 2>&1; then
        change_owner "$etcd_user" kvd
    fi
    if [ -e "$etcd_home" ] && [ ! -e "$moved_home" ]; then
        echo "Renaming $etcd_home to $moved_home."
        mv -T "$etcd_home" "$moved_home"
    fi
    rm -rf "$units/etcd.service.d"
    replace_file "$units/etcd.service" <"$scripts/etcd.service"
    systemctl --quiet unmask kvd.service
    systemctl --quiet enable kvd.service
    sync_changes
    rm "$record/unfinished"
    sync "$record"
}

switch_to_etcd() {
    local kvd_state
    kvd_state=$(property kvd ActiveState)
    touch "$record/unfinished"
    stop_servers
    convert_for_etcd || give_up_way_back "$kvd_state"
    block_original_files
    change_owner kvd "$etcd_user"
    if [ -e "$moved_home" ]; then
        echo "Renaming $moved_home to $etcd_home."
        [ ! -d "$etcd_home" ] || rmdir "$etcd_home"
        mv -T "$moved_home" "$etcd_home"
    fi
    # A unit that wants kvd.service would start an empty store on etcd's ports.
    systemctl --quiet mask kvd.service
    rm "$drop_in"
    restore_etcd_settings
    sync_changes
    restore_etcd_unit
    mv -T --backup=numbered "$record" "$record.old"
    sync_changes
}

# replace_file FILE: replaces a file or link by standard input, atomically.
replace_file() {
    cat >"$1.new"
    [ ! -f "$1" ] || chmod --reference="$1" "$1.new"
    sync "$1.new"
    mv -T "$1.new" "$1"
}

# current_path PATH: prints where a path of etcd's settings is at this step.
current_path() {
    if [ -e "$moved_home" ]; then
        moved_path "$1"
    else
        printf '%s\n' "$1"
    fi
}

sync_changes() {
    sync --file-system /etc /var/lib "$(current_path "$data")" "$(current_path "$wal")"
}

write_drop_in() {
    local directories data_in_unit
    data_in_unit=$(moved_path "$data" | sed 's/[%$]/&&/g')
    directories=$(realpath -m "$(current_path "$data")" "$(current_path "$wal")" | translate_paths \
        | sed 's/%/%%/g; s/.*/RequiresMountsFor="&"/')
    mkdir -p "${drop_in%/*}"
    replace_file "$drop_in" <<END
# Written by kvd-move-from-etcd.
[Unit]
# If this assertion fails, run kvd-move-from-etcd again.
AssertPathExists=!$record/unfinished
Wants=etcd.service
$directories

[Service]
EnvironmentFile=
EnvironmentFile=$record/settings
EnvironmentFile=-/etc/default/kvd
$unset_empty
# No server starts on etcd's outdated files if they have a directory "proxy".
ExecStartPost=-/usr/bin/find "$data_in_unit/" -maxdepth 1 -name etcd-original* -exec mkdir -p {}/proxy \\;
END
}

restore_drop_in() {
    if [ ! -f "$drop_in" ]; then
        write_drop_in
        systemctl daemon-reload
    fi
}

# "systemctl revert etcd" deletes the placeholder, and so brings the unit of etcd-server back.
restore_placeholder() {
    if [ ! -f "$units/etcd.service" ]; then
        if [ "$(property etcd MainPID)" != 0 ]; then
            refuse "etcd runs again, without the moved data." \
                "save what clients have written there, run systemctl stop etcd, and repeat this command."
        fi
        replace_file "$units/etcd.service" <"$scripts/etcd.service"
        systemctl daemon-reload
    fi
}

# Units with Requires=etcd.service keep running. systemd stops those with BindsTo=, so start_server
# needs their names.
note_running_dependents() {
    local unit
    for unit in $(systemctl list-dependencies --reverse --all --plain --full etcd.service); do
        if [[ $unit == *.service && $unit != kvd.service ]] && systemctl --quiet is-active "$unit"; then
            echo "$unit"
        fi
    done >>"$work.dependents"
}

stop_servers() {
    echo "Stopping etcd and kvd."
    note_running_dependents
    write_drop_in
    ln -sfn /dev/null "$units/etcd.service"
    sync --file-system /etc
    systemctl daemon-reload
    systemctl stop --job-mode=ignore-requirements kvd.service etcd.service
}

set_previous_store_aside() {
    local store=/var/lib/kvd/default
    # After a failed --back, /etc/default/kvd has settings of the moved store, which must stay.
    [ ! -e "$record/previous-store-set-aside" ] || return 0
    if [ -e "$store" ] && ! mountpoint --quiet "$store"; then
        echo "Setting kvd's previous store aside as $store.before-move."
        mv -T --backup=numbered "$store" "$store.before-move"
    fi
    kvd_process_settings >"$work/kvd.env"
    if ! cmp -s "$work/kvd.env" /etc/default/kvd; then
        echo "Turning the previous settings in /etc/default/kvd into comments."
        (umask 077 && replace_file /etc/default/kvd <"$work/kvd.env")
    fi
    sync --file-system /etc /var/lib
    touch "$record/previous-store-set-aside"
}

# change_owner OLD-USER NEW-USER: files of other users stay theirs, as on a shared disk.
change_owner() {
    local directory
    for directory in "$etcd_home" "$data" "$data/member" "$wal"; do
        directory=$(realpath -m "$(current_path "$directory")")
        if [ -d "$directory" ]; then
            chown -R --from="$1" "$2" "$directory"
            chown -R --from=":$(id -g "$1")" ":$(id -g "$2")" "$directory"
        fi
    done
}

# A takeover keeps etcd's files as a complete data directory, which holds the cluster at etcd's
# version for the way back. Both etcd and kvd refuse a directory that has "proxy" beside "member".
block_original_files() {
    local original
    for original in "$(current_path "$data")"/etcd-original*; do
        if [ -f "$original/member/snap/db" ]; then
            mkdir -p "$original/proxy"
        fi
    done
}

convert_for_etcd() {
    local version
    version=$("$etcd_program" --version | sed -nE 's/^etcd Version: ([0-9]+\.[0-9]+).*/\1/p')
    echo "Converting the data for etcd $version."
    kvd migrate --in-place --target-version "$version" --data-dir "$(current_path "$data")" \
        --wal-dir "$(current_path "$wal")"
}

# give_up_way_back EARLIER-STATE-OF-KVD: only a stopped member can be converted, so a full disk or
# a wrong cluster version shows late. kvd can use its data until returning/member exists.
give_up_way_back() {
    if [ "$1" = active ] && [ ! -e "$(current_path "$data")/member/returning/member" ]; then
        switch_to_kvd
        start_server kvd
        echo "kvd runs again."
    fi
    refuse "the conversion has failed." "correct the error above, and repeat this command."
}

# A purge resets etcd's settings, and with the defaults etcd might found an empty store.
restore_etcd_settings() {
    local file
    for file in "${settings_files[@]}"; do
        if ! cmp -s "$record/original$file" "$file"; then
            echo "Restoring $file from before the move. A changed file is kept as $file.~N~."
            mkdir -p "${file%/*}"
            cp --archive --backup=numbered "$record/original$file" "$file"
        fi
    done
    if [ -d "$record/original$units/etcd.service.d" ]; then
        cp --archive "$record/original$units/etcd.service.d" "$units"
    fi
}

restore_etcd_unit() {
    if [ -f "$record/original$units/etcd.service" ]; then
        replace_file "$units/etcd.service" <"$record/original$units/etcd.service"
    else
        rm "$units/etcd.service"
    fi
    systemctl --quiet enable etcd.service
}

# start_server kvd|etcd
start_server() {
    echo "Starting $1. A member of a cluster waits for a quorum; journalctl -fu $1 shows the progress."
    systemctl reset-failed kvd.service etcd.service 2>/dev/null || true
    systemctl start "$1.service" etcd.service \
        || refuse "$1 has not started." \
            "read journalctl -u $1, and correct the cause. Then run kvd-move-from-etcd to continue" \
            "with kvd, or kvd-move-from-etcd --back to continue with etcd."
    if [ -f "$work.dependents" ]; then
        xargs -r -d '\n' systemctl start --no-block <"$work.dependents" || true
        rm "$work.dependents"
    fi
}
