{{/*
Decides whether empty volumes may found or restore the cluster, and refuses a new name, which would
bring empty volumes. This is the only use of lookup; without it, the hook checks the name.

The permission stands in the ordinary ConfigMap, with a number. It holds while that number is above
the one in the marker NAME-founded, which each successful installation or upgrade raises. So a
rollback may bring a permission back, but it stays withdrawn. The marker NAME-rolled-back does the
same for a revision that has failed.

The result is JSON:
  online    whether Helm sees the cluster; not so with helm template and Argo CD
  number    the number of this revision
  permit    that number if it permits anything, or else 0
  founders  the pods that may found the cluster
  restore   the token of the restore that may run
*/}}
{{- define "kvd.founding" -}}
{{- $name := include "kvd.fullname" . }}
{{- $namespace := .Release.Namespace }}
{{- $members := int .Values.members }}
{{- $live := (lookup "v1" "ConfigMap" $namespace $name).data | default dict }}
{{- $plan := (lookup "v1" "ConfigMap" $namespace (print $name "-plan")).data | default dict }}
{{- $marker := (lookup "v1" "ConfigMap" $namespace (print $name "-founded")).data | default dict }}
{{- $withdrawn := max $marker.KVD_FOUNDED
    ((lookup "v1" "ConfigMap" $namespace (print $name "-rolled-back")).data).KVD_ROLLED_BACK }}
{{- $running := lookup "apps/v1" "StatefulSet" $namespace $name }}
{{- /* A list from a cluster has a kind, even if it has no items. */}}
{{- $online := hasKey (lookup "apps/v1" "StatefulSet" $namespace "") "kind" }}
{{- /* An upgrade of the parent may bring this chart for the first time. */}}
{{- $installs := or .Release.IsInstall (and $online (not (or .Chart.IsRoot $live $running))) }}
{{- $named := (lookup "v1" "ConfigMap" $namespace (include "kvd.nameRecord" .)).data | default dict }}
{{- $plain := (lookup "v1" "ConfigMap" $namespace .Release.Name).data | default dict }}
{{- $before := $named.KVD_FULLNAME | default (and $plain.ETCD_INITIAL_CLUSTER
    (eq ($plain.KVD_CHART | default .Chart.Name) .Chart.Name) .Release.Name) }}
{{- if and $before (ne (toString $before) $name) }}
  {{- fail (printf "the cluster has the name %s, and as %s it would get empty volumes: set %s"
      $before $name (print "fullnameOverride=" $before)) }}
{{- end }}
{{- $kept := list }}
{{- range until 7 }}
  {{- if lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s-%d" $name .) }}
    {{- $kept = append $kept . }}
  {{- end }}
{{- end }}
{{- $begun := int (ternary $plan.KVD_BEGUN $live.KVD_PERMIT (empty $live)) }}
{{- $unfinished := gt $begun (int $withdrawn) }}
{{- $ended := and (or $plan $marker) (not $unfinished) }}
{{- if and $installs $ended (has $members $kept) (gt (int $plan.KVD_MEMBERS) $members) }}
  {{- fail (printf "the kept volumes are of %s members: install that many, and shrink afterwards"
      $plan.KVD_MEMBERS) }}
{{- end }}

{{- $founders := "" }}
{{- $restore := "" }}
{{- $snapshot := (.Values.snapshot).file }}
{{- if and $snapshot (not $online) (eq .Values.clusterState "existing") }}
  {{- /* No hook ends this restore, and unlike a backup, a file does not show that it is outdated. */}}
{{- else if include "kvd.restoreSource" . }}
  {{- $value := ternary "backup.restore" "snapshot.file" (empty $snapshot) }}
  {{- $token := include "kvd.token" . }}
  {{- $same := eq $token (or $live.ETCD_INITIAL_CLUSTER_TOKEN $plan.KVD_RESTORED "") }}
  {{- if and $running (not $same) }}
    {{- fail (print "to keep the present data, clear " $value "; to replace them, first"
        " delete the StatefulSets and their volumes") }}
  {{- else if and $running $unfinished (ne (int $live.KVD_MEMBERS) $members) }}
    {{- /* Pods with another list of members would restore a second cluster. */}}
    {{- fail (printf "a restore has not ended: upgrade with members=%s first" $live.KVD_MEMBERS) }}
  {{- else if or (not $same) $unfinished (and $installs (not $kept)) }}
    {{- $restore = $token }}
  {{- else if not (or $running $kept) }}
    {{- fail (print "this value of " $value " has been used: to restore the same point again,"
        " write it differently, such as "
        (ternary "--to-index=N for --to-index N" "./FILE for FILE" (empty $snapshot))) }}
  {{- end }}
{{- else if eq .Values.clusterState "new" }}
  {{- $otherSize := print "the founding has not ended: finish it with members=%d,"
      " or uninstall and delete the volumes" }}
  {{- if and (not $installs) (or $live (not $unfinished) $plan.KVD_RESTORED) }}
    {{- /* An upgrade only continues an installation that has failed, with the same founders. */}}
    {{- with and $unfinished $live.KVD_PERMIT_FOUNDERS }}
      {{- $count := len (splitList "," .) }}
      {{- if lt $members $count }}{{ fail (printf $otherSize $count) }}{{ end }}
      {{- $founders = include "kvd.initialCluster"
          (dict "Values" $.Values "Release" $.Release "count" $count) }}
    {{- end }}
  {{- else if and $unfinished (has $members $kept) }}
    {{- fail (printf $otherSize (len $kept)) }}
  {{- else if or (not $kept) (and (not $ended) (not $plan.KVD_RESTORED)
      (eq (toJson $kept) (toJson (until $members)))) }}
    {{- /* Beside kept volumes, new ones could be a quorum of a second cluster. */}}
    {{- $founders = include "kvd.initialCluster" . }}
  {{- end }}
{{- end }}

{{- if and $founders (.Values.snapshot).claimName }}
  {{- fail "the cluster would begin empty: set snapshot.file, or clear snapshot.claimName" }}
{{- end }}

{{- $number := max (add1 $withdrawn) $begun .Release.Revision }}
{{- dict "online" $online "number" (toString $number)
    "permit" (ternary 0 $number (empty (or $founders $restore)) | toString)
    "founders" (or $founders "") "restore" $restore | toJson }}
{{- end }}
