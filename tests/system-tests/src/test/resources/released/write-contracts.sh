#!/usr/bin/env bash
# Writes the fixtures that come from a release's sources, and shows the changes that need a person.
set -euo pipefail
usage='Usage: write-contracts.sh COMMIT PREVIOUS_COMMIT'
commit=${1:?$usage} previous=${2:?$usage}
cd "$(dirname "$0")/../../../../../.."
released=src/test/resources/released

git show "$commit:notification-service/src/main/resources/id/kabar/notification/inbox/claim.sql" >"notification-service/$released/$commit-claim.sql"

git show "$commit:docs/reference/cli.md" | awk '
  /^#/ { if (line) print line; line = sub(/^#+ kabar /, "") ? $0 : "" }
  line && /^\| `-/ && match($0, /--[a-z0-9-]+/) { line = line " " substr($0, RSTART, RLENGTH) }
  line && sub(/^\[Common options[^ ]*/, "") { gsub(/[`,]/, ""); line = line $0 }
  END { if (line) print line }' >"tools/fault-testing/$released/$commit-commands.txt"

git ls-tree -r --name-only "$commit" | grep -v /src/test/ |
  grep -E '/db/migration/.*\.sql$|^integrations/.*(/migrations/[0-9]|\.sql$)|^examples/sql/(postgresql|mysql)\.sql$' |
  while read -r file; do
    git show "$commit:$file" | sha256sum | sed "s|-|$file|"
  done >"tests/system-tests/$released/migrations.sha256"

git --no-pager diff --stat=200 "$previous" "$commit" -- 'docs/reference/settings-*.md' docs/events docs/guides/custom-provider.md \
  examples/sql examples/templates notification-service/src/main/resources/email 'notification-service/src/main/resources/*/redelivery/*'
