#!/usr/bin/env bash
# Terraform 1.15.5 and OpenTofu 1.11.5: an empty variable of the type list(string) does not equal [], which is a tuple. A standby that
# is guarded by 'var.zones != []' is planned although no zone is given; the same guard on a variable without a type works.
# Seen with both: typed=1 untyped=0 length=0
set -euo pipefail
dir=$(mktemp -d); trap 'rm -rf "$dir"' EXIT; cd "$dir"
micromamba create --yes --quiet --prefix "$dir/tools" --channel conda-forge terraform=1.15.5 opentofu=1.11.5 >/dev/null
cat > main.tf <<'TF'
variable "typed" {
  type    = list(string)
  default = []
}
variable "untyped" { default = [] }
resource "terraform_data" "typed" { count = var.typed != [] ? 1 : 0 }
resource "terraform_data" "untyped" { count = var.untyped != [] ? 1 : 0 }
resource "terraform_data" "length" { count = length(var.typed) > 0 ? 1 : 0 }
TF
for tool in terraform tofu; do
  plan=$(CHECKPOINT_DISABLE=1 "tools/bin/$tool" plan -no-color 2>/dev/null)
  seen=$(for name in typed untyped length; do echo "$name=$(grep -c "# terraform_data.$name\[" <<<"$plan")"; done | xargs)
  echo "$tool: $seen"
  [ "$seen" = "typed=1 untyped=0 length=0" ]
done
