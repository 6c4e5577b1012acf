#!/usr/bin/env bash
# Helm 4.2.0 beside 3.17.3: a key that a chart's own values.yaml leaves empty is there for the one and gone for the other.
#
# A chart that asks "hasKey" to learn whether an autoscaler sets the count therefore writes no count with Helm 3, and "replicas: 1" with
# Helm 4, from the same files. Seen: "replicas: none" from 3.17.3, "replicas: 1" from 4.2.0.
#
# Needs micromamba.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p desk/templates
printf 'apiVersion: v2\nname: desk\nversion: 1.0.0\n' > desk/Chart.yaml
printf 'desk:\n  image: desk\n  autoscaler:\n' > desk/values.yaml
cat > desk/templates/desk.yaml <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata: { name: desk }
spec:
  {{- if not (hasKey .Values.desk "autoscaler") }}
  replicas: 1
  {{- end }}
  selector: { matchLabels: { app: desk } }
  template:
    metadata: { labels: { app: desk } }
    spec: { containers: [ { name: desk, image: {{ .Values.desk.image }} } ] }
YAML

seen=
for version in 3.17.3 4.2.0; do
  micromamba create --yes --quiet --prefix "$work/$version" --channel conda-forge "kubernetes-helm=$version" >install.log 2>&1 || { cat install.log; exit 1; }
  count=$("$version/bin/helm" template desk desk | awk '$1 == "replicas:" { print $2 }')
  echo "Helm $version: replicas: ${count:=none}"
  seen+="$count "
done
[ "$seen" = "none 1 " ] || { echo "This has changed."; exit 1; }
