name: gangplan check
description: Replay a job log under the manifests before and after a pull request, and keep one comment up to date.
inputs:
  manifests:
    description: The file or folder of the manifests. A folder with a kustomization is rendered with kubectl.
  render:
    description: In place of manifests, a shell command that prints them, such as helm template. It runs in each version's checkout.
  trace:
    description: The job log.
    required: true
  nodes:
    description: The nodes, such as 32x8, or a dump of them.
    required: true
  args:
    description: Further flags of gangplan check, separated by white space.
  accept-label:
    description: The label with which a pull request accepts an intended loss.
    default: gangplan-accept
  comment-id:
    description: A name that keeps the comments of several gates on one pull request apart.
    default: gate
runs:
  using: composite
  steps:
  - id: source
    name: Identify the source of gangplan
    shell: bash
    run: |
      rm -f "$RUNNER_TEMP/gangplan-comment.md"
      cd "$GITHUB_ACTION_PATH"
      # hashFiles reads only the workspace, and an action may lie outside it.
      checksum=$(find . -name .git -prune -o -type f -print | LC_ALL=C sort | tr '\n' '\0' | xargs -0 git hash-object | git hash-object --stdin)
      echo "checksum=$checksum" >> "$GITHUB_OUTPUT"
  - id: cache
    uses: actions/cache/restore@v4
    with:
      path: ${{ runner.temp }}/gangplan-bin
      key: gangplan-${{ runner.os }}-${{ runner.arch }}-${{ steps.source.outputs.checksum }}
  - if: steps.cache.outputs.cache-hit != 'true'
    uses: actions/setup-go@v5
    with:
      go-version-file: ${{ github.action_path }}/go.mod
      cache: false
  - if: steps.cache.outputs.cache-hit != 'true'
    name: Build gangplan
    shell: bash
    run: go build -C "$GITHUB_ACTION_PATH" -buildvcs=false -o "$RUNNER_TEMP/gangplan-bin/gangplan" ./cmd/gangplan
  # The binary is saved now, because a job that the gate fails would save no cache at its end.
  - if: steps.cache.outputs.cache-hit != 'true'
    uses: actions/cache/save@v4
    with:
      path: ${{ runner.temp }}/gangplan-bin
      key: ${{ steps.cache.outputs.cache-primary-key }}
  - if: github.event_name == 'pull_request'
    name: Run the gate
    shell: bash
    env:
      MANIFESTS: ${{ inputs.manifests }}
      RENDER: ${{ inputs.render }}
      TRACE: ${{ inputs.trace }}
      NODES: ${{ inputs.nodes }}
      ARGS: ${{ inputs.args }}
      ACCEPT_LABEL: ${{ inputs.accept-label }}
    run: |
      : "${RENDER:-${MANIFESTS:?give the input manifests or render}}"
      comment=$RUNNER_TEMP/gangplan-comment.md
      work=$(mktemp -d "$RUNNER_TEMP/gangplan.XXXXXX")

      # The base is the first parent of the merge commit. A shallow checkout has only its name.
      base=$(git cat-file commit "$GITHUB_SHA" | sed -n '2s/^parent //p')
      git cat-file -e "$base" 2> /dev/null || git fetch --quiet --depth 1 origin "$base"
      git worktree add --quiet --detach "$work/base" "$base"

      # render CHECKOUT FILE MANIFESTS prints the path of a checkout's rendered manifests, which it may write to FILE.
      render() {
        if [ -n "$RENDER" ]; then
          (cd "$1" && bash -eo pipefail -c "$RENDER") > "$2" && echo "$2"
        elif [ -f "$1/$3/kustomization.yaml" ] || [ -f "$1/$3/kustomization.yml" ]; then
          kubectl kustomize "$1/$3" > "$2" && echo "$2"
        else
          echo "$1/$3"
        fi
      }
      # former_path prints where the base has the manifests. It follows a file or folder that has moved as a whole.
      former_path() {
        local path=${MANIFESTS#./} from to
        path=${path%/}
        while IFS=$'\t' read -r _ from to; do
          # Remove from the old name as many levels as the new one has below the path.
          while [[ $to == "$path"/* ]]; do
            from=$(dirname "./$from")
            to=${to%/*}
          done
          if [ "$to" = "$path" ] && [ ! -e "$from" ] && [ ! -e "$work/base/$path" ]; then
            echo "$from"
            return
          fi
        done < <(git diff --name-status --find-renames --diff-filter=R "$base" "$GITHUB_SHA")
        echo "$MANIFESTS"
      }
      before=$(render "$work/base" "$work/before.yaml" "$(former_path)")
      after=$(render . "$work/after.yaml" "$MANIFESTS")
      removed=
      if [ ! -e "$before" ]; then # these are the first manifests, unless they replace others
        removed=$(git diff --name-only --no-renames --diff-filter=D "$base" "$GITHUB_SHA" -- '*.yaml' '*.yml' '*.json')
        before=$work/before.yaml
        touch "$before"
      fi

      read -ra flags <<< "${ARGS//$'\n'/ }"
      status=0
      "$RUNNER_TEMP/gangplan-bin/gangplan" check --before "$before" --after "$after" --trace "$TRACE" --nodes "$NODES" \
        "${flags[@]}" -o markdown > "$comment" || status=$?
      if [ "$status" = 0 ] && [ -n "$removed" ]; then
        printf '## ❌ gangplan check failed: the earlier manifests were not found\n\n%s\n' \
          "The pull request adds $MANIFESTS and removes other YAML or JSON files. No jobs were replayed, so compare them by hand." > "$comment"
        status=1
      fi

      accepted=$(jq 'any(.pull_request.labels[]; .name == env.ACCEPT_LABEL)' "$GITHUB_EVENT_PATH")
      if [ "$status" = 1 ] && [ "$accepted" = true ]; then
        printf '\n**The label %s accepts this result, so the job passes.**\n' "$ACCEPT_LABEL" >> "$comment"
        status=0
      elif [ "$status" = 1 ]; then
        printf '\nIf this result is intended, add the label %s to the pull request.\n' "$ACCEPT_LABEL" >> "$comment"
      fi
      exit "$status"
  - if: ${{ !cancelled() && github.event_name == 'pull_request' }}
    name: Update the comment
    shell: bash
    env:
      GH_TOKEN: ${{ github.token }}
      MARKER: <!-- gangplan ${{ inputs.comment-id }} -->
    run: |
      comment=$RUNNER_TEMP/gangplan-comment.md
      if [ ! -s "$comment" ]; then
        printf '## ❌ gangplan check failed: the change could not be checked\n\nThe log of the job has the error.\n' > "$comment"
      fi
      cat "$comment" >> "$GITHUB_STEP_SUMMARY"
      if [ "$(jq -r .pull_request.head.repo.full_name "$GITHUB_EVENT_PATH")" != "$GITHUB_REPOSITORY" ]; then
        exit 0 # the token of a fork cannot comment
      fi

      body=$MARKER$'\n'$(head -c 60000 "$comment") # GitHub takes 65,536 characters
      issues=repos/$GITHUB_REPOSITORY/issues
      number=$(jq .pull_request.number "$GITHUB_EVENT_PATH")
      id=$(gh api "$issues/$number/comments" --paginate |
        jq -s 'first(.[][] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARKER))) | .id)')
      if [ -n "$id" ]; then
        gh api "$issues/comments/$id" --method PATCH --raw-field "body=$body" --silent
      else
        gh api "$issues/$number/comments" --method POST --raw-field "body=$body" --silent
      fi
