#!/usr/bin/env bash
# Kustomize 5.8.1, JSON patches: "add" below a map that does not exist is an error by RFC 6902, and Kustomize refuses it for labels.
# For annotations it works, so that an overlay can build with a patch that the standard rejects for the same object.
# Seen: "annotations: added", "labels: refused".
#
# Needs micromamba.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create --yes --quiet --prefix "$work/env" --channel conda-forge kustomize=5.8.1 >install.log 2>&1 || { cat install.log; exit 1; }
printf 'apiVersion: v1\nkind: Service\nmetadata: { name: desk }\nspec: { ports: [ { port: 80 } ] }\n' > service.yaml

below() {
  cat > kustomization.yaml <<YAML
resources: [service.yaml]
patches:
  - target: { kind: Service }
    patch: '[{ "op": "add", "path": "/metadata/$1/team", "value": "loans" }]'
YAML
  case $(env/bin/kustomize build . 2>&1) in
    *"team: loans"*) echo "$1: added" ;;
    *"missing path"*) echo "$1: refused" ;;
  esac
}

seen=$(below annotations; below labels)
echo "Kustomize 5.8.1"
echo "$seen"
[ "$seen" = $'annotations: added\nlabels: refused' ] || { echo "This has changed."; exit 1; }
