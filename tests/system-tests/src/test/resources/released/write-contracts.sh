#!/usr/bin/env bash
# Writes the part of a release's snapshot that comes from its sources, deletes the previous snapshot, and lists the changes to record by hand.
set -euo pipefail
usage='Usage: write-contracts.sh COMMIT PREVIOUS_COMMIT'
commit=${1:?$usage} previous=${2:?$usage}
[ "$commit" != "$previous" ] || { echo "$usage" >&2 && exit 2; }
cd "$(dirname "$0")/../../../../../.."
released=src/test/resources/released

git show "$commit:notification-service/src/main/resources/id/kabar/notification/inbox/claim.sql" >"notification-service/$released/$commit-claim.sql"

git show "$commit:docs/examples/mailgun/MailgunProvider.java" >"notification-service/$released/$commit-MailgunProvider.java.txt"

mkdir -p "order-service/$released/$commit-events"
git archive "$commit:docs/events" | tar -x -C "order-service/$released/$commit-events"

git show "$commit:docs/reference/cli.md" | awk '
  /^#/ { if (line) print line; line = sub(/^#+ kabar /, "") ? $0 : "" }
  line && /^\| `-/ && match($0, /--[a-z0-9-]+(, --[a-z0-9-]+)*/) { names = substr($0, RSTART, RLENGTH); gsub(/,/, "", names); line = line " " names }
  line && sub(/^\[Common options[^ ]*/, "") { gsub(/[`,]/, ""); line = line $0 }
  END { if (line) print line }' >"tools/developer-cli/$released/$commit-commands.txt"

git ls-tree -r --name-only "$commit" | grep -v /src/test/ |
  grep -E '/db/migration/.*\.sql$|^integrations/.*(/migrations/[0-9]|\.sql$)|^examples/sql/(postgresql|mysql)\.sql$' |
  while read -r file; do
    git show "$commit:$file" | sha256sum | sed "s|-|$file|"
  done >"tests/system-tests/$released/migrations.sha256"

# The links of earlier releases stay in the list, because their server folders keep them.
links=tests/system-tests/$released/manual-links.txt
git grep -IohE '((chaos|docs|email-stub|integrations)/[A-Za-z0-9/-]+|UPGRADING)\.md(#[a-z0-9_-]+)?' "$commit" -- ':!*.md' ':!*/test/*' ':!tests' |
  LC_ALL=C sort --unique --output="$links" - "$links"

# No script can write these, so they pass to the new snapshot.
git ls-files "*/$released/$previous-"{settings.properties,PickupEmail.java.txt} | while read -r file; do
  git mv "$file" "${file/$previous/$commit}"
done
git rm --quiet --ignore-unmatch -- "*/$released/$previous-"{claim.sql,MailgunProvider.java.txt,'events/*',commands.txt,openapi.json,'*-metrics.txt'}

git --no-pager diff --stat=200 "$previous" "$commit" -- 'docs/reference/settings-*.md' docs/guides/{custom-provider,add-a-kind-of-email}.md \
  examples/sql examples/templates notification-service/src/main/resources/email 'notification-service/src/main/resources/*/redelivery/*'
