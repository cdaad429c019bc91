name: gangplan check
description: Replay job logs under the manifests or the policy code before and after a pull request, and keep one comment up to date.
inputs:
  manifests:
    description: The file or folder of the manifests. A folder with a kustomization is rendered with kubectl.
  render:
    description: In place of manifests, a shell command that prints them, such as helm template. It runs in each version's checkout.
  trace:
    description: In place of corpus, one job log, for manifests.
  nodes:
    description: The nodes, such as 32x8, or a dump of them, for trace.
  package:
    description: In place of manifests, the folder of a main package with policies of your own, such as ./cmd/myplan.
  corpus:
    description: The folder of the scenarios, each with a log and its nodes, for manifests, render or package. It needs no baselines.
  args:
    description: Further flags of gangplan check, separated by white space. Quotes keep a value together, and nothing is expanded.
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
      checksum=$(find . -name .git -prune -o -path ./bin -prune -o -type f -print | LC_ALL=C sort | tr '\n' '\0' | xargs -0 git hash-object | git hash-object --stdin)
      echo "checksum=$checksum" >> "$GITHUB_OUTPUT"
  - id: cache
    if: inputs.package == ''
    uses: actions/cache/restore@v5
    with:
      path: ${{ runner.temp }}/gangplan-bin
      key: gangplan-${{ runner.os }}-${{ runner.arch }}-${{ steps.source.outputs.checksum }}
  - if: steps.cache.outputs.cache-hit != 'true'
    uses: actions/setup-go@v7
    with:
      go-version: 1.27.x # go.mod would select the first patch, without the later fixes
      cache: false
  - if: inputs.package == '' && steps.cache.outputs.cache-hit != 'true'
    name: Build gangplan
    shell: bash
    run: go build -C "$GITHUB_ACTION_PATH" -buildvcs=false -o "$RUNNER_TEMP/gangplan-bin/gangplan" ./cmd/gangplan
  # The binary is saved now, because a job that the gate fails would save no cache at its end.
  - if: inputs.package == '' && steps.cache.outputs.cache-hit != 'true'
    uses: actions/cache/save@v5
    with:
      path: ${{ runner.temp }}/gangplan-bin
      key: ${{ steps.cache.outputs.cache-primary-key }}
  - name: Run the gate
    shell: bash
    env:
      GH_TOKEN: ${{ github.token }}
      GH_ENTERPRISE_TOKEN: ${{ github.token }}
      MANIFESTS: ${{ inputs.manifests }}
      RENDER: ${{ inputs.render }}
      TRACE: ${{ inputs.trace }}
      NODES: ${{ inputs.nodes }}
      PACKAGE: ${{ inputs.package }}
      CORPUS: ${{ inputs.corpus }}
      ARGS: ${{ inputs.args }}
      ACCEPT_LABEL: ${{ inputs.accept-label }}
      GOTOOLCHAIN: auto # setup-go sets local, and the module of the input package may need a newer Go than gangplan
    run: |
      export GH_HOST=${GITHUB_SERVER_URL#*://} # or gh would send the token to github.com
      if [ -z "$PACKAGE" ]; then
        : "${RENDER:-${MANIFESTS:?give the input manifests, render or package}}"
      else
        : "${CORPUS:?give the input corpus with package}"
      fi
      comment=$RUNNER_TEMP/gangplan-comment.md
      work=$(mktemp -d "$RUNNER_TEMP/gangplan.XXXXXX")

      # fail TITLE REASON replaces the comment.
      fail() {
        printf '## ❌ gangplan check failed: %s\n\n%s\n' "$1" "$2" | tee "$comment" >&2
      }
      # first_parent COMMIT prints nothing for the first commit. A shallow checkout has only the parent's name.
      first_parent() {
        git cat-file commit "$1" | sed -n '2s/^parent //p'
      }
      # check_out COMMIT puts a commit into $work/base, without any file that a render left there.
      check_out() {
        git cat-file -e "$1" 2> /dev/null || git fetch --quiet --depth 1 origin "$1"
        rm -rf "$work/base"
        git worktree add --quiet --force --detach "$work/base" "$1"
      }
      # labels prints those of the pull request as JSON. The event of a merge queue has only its number, in a branch's name.
      labels() {
        if [ "$GITHUB_EVENT_NAME" = pull_request ]; then
          jq .pull_request.labels "$GITHUB_EVENT_PATH"
        else
          number=$(jq -r '.merge_group.head_ref | capture("/pr-(?<number>[0-9]+)-[^/]*$").number' "$GITHUB_EVENT_PATH")
          gh api "repos/$GITHUB_REPOSITORY/pulls/$number" | jq .labels
        fi
      }
      # conclude STATUS ends the step. The label accepts a failed gate, but no error.
      conclude() {
        local accepted=false
        if [ "$1" = 1 ]; then
          accepted=$(labels | jq 'any(.[]; .name == env.ACCEPT_LABEL)')
        fi
        if [ "$accepted" = true ]; then
          printf '\n**The label %s accepts this result, so the job passes.**\n' "$ACCEPT_LABEL" >> "$comment"
          exit 0
        elif [ "$1" = 1 ]; then
          printf '\nIf this result is intended, add the label %s to the pull request.\n' "$ACCEPT_LABEL" >> "$comment"
        fi
        exit "$1"
      }
      # gate_policies records baselines with the base's program, checks the other against them, and concludes.
      gate_policies() {
        # The copy lies beside the corpus, so that its scenarios find their logs.
        copy=${CORPUS%/}GangplanCopy
        mkdir "$copy"
        trap 'rm -rf "$copy"' EXIT
        cp -R "$CORPUS/." "$copy"
        go build -C "$PACKAGE" -buildvcs=false -o "$work/after" .
        check_out "$base"

        local check=(check "$copy" --by outcome "${flags[@]}" -o markdown) status=0
        if go build -C "$work/base/$PACKAGE" -buildvcs=false -o "$work/before" . && "$work/before" "${check[@]}" --update > /dev/null; then
          "$work/after" "${check[@]}" > "$work/result" || status=$?
        elif "$work/after" "${check[@]}" --update > "$work/result"; then
          removed=$(git diff --name-only --no-renames --diff-filter=D "$base" "$GITHUB_SHA" -- '*.go')
          if [ ! -e "$work/base/$PACKAGE" ] && [ -z "$removed" ]; then
            printf '## ✅ gangplan check passed: these are the first policies\n\nThey run the corpus, and the base has none to compare.\n' > "$comment"
            conclude 0
          fi
          fail "the base cannot run the corpus" \
            "The change runs it, but the base does not build or lacks a policy, so nothing was compared. The log of the job has the error."
          conclude 1
        else
          status=$?
        fi
        sed -e 's/GangplanCopy//g' -e '1s/; to .*//' "$work/result" > "$comment" # no baseline is kept, so none is to be updated
        conclude "$status"
      }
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

      # xargs honours quotes, and runs nothing of its input.
      if ! xargs -r printf '%s\0' <<< "${ARGS//$'\n'/ }" > "$work/flags"; then
        fail "the change could not be checked" "The input args has a quote that does not end. Close it, or put a backslash before it."
        exit 2
      fi
      flags=()
      while IFS= read -rd '' flag; do
        flags+=("$flag")
      done < "$work/flags"

      case $GITHUB_EVENT_NAME in
      pull_request) base=$(first_parent "$GITHUB_SHA") ;; # of the merge commit
      merge_group) base=$(jq -er .merge_group.base_sha "$GITHUB_EVENT_PATH") ;;
      *)
        fail "the change could not be checked" \
          "The event $GITHUB_EVENT_NAME has no change to compare. Run the action only on pull_request and merge_group."
        exit 2
        ;;
      esac
      if [ -n "$PACKAGE" ] && [ -n "$MANIFESTS$RENDER" ]; then
        fail "the change could not be checked" "Give either package or manifests. Two gates need two steps, each with its own comment-id."
        exit 2
      elif [ -n "$PACKAGE" ]; then
        gate_policies
      elif [ -n "$CORPUS" ] && [ -n "$TRACE$NODES" ]; then
        fail "the change could not be checked" "Give either corpus, or trace and nodes. Each scenario of a corpus has its own log and nodes."
        exit 2
      fi
      logs=(--trace "$TRACE" --nodes "$NODES")
      if [ -n "$CORPUS" ]; then
        logs=("$CORPUS")
      fi

      after=$(render . "$work/after.yaml" "$MANIFESTS")
      check_out "$base"
      former=$(former_path)

      remark=
      if ! before=$(render "$work/base" "$work/before.yaml" "$former"); then
        # If the fault lay in the workflow, no base would ever render, and every change would pass as the first one.
        check_out "$GITHUB_SHA"
        if ! render "$work/base" "$work/clean.yaml" "$MANIFESTS" > /dev/null; then
          fail "the change could not be checked" \
            "The manifests render only in the workspace, and not in a clean checkout. Let the input render prepare all that it needs, as with helm dependency build."
          exit 2
        fi

        # A cluster still runs the last version that rendered.
        remark="The base does not render, so it counts as empty. The log of the job has the error."
        earlier=$base
        for _ in {1..10}; do
          earlier=$(first_parent "$earlier")
          [ -n "$earlier" ] || break
          check_out "$earlier"
          if before=$(render "$work/base" "$work/before.yaml" "$former" 2> /dev/null) && [ -s "$before" ]; then
            remark="The base does not render, so the change was compared with $earlier, the last commit that does."
            break
          fi
        done
      fi
      removed=
      if [ ! -s "$before" ]; then # these are the first manifests, unless they replace others
        removed=$(git diff --name-only --no-renames --diff-filter=D "$base" "$GITHUB_SHA" -- '*.yaml' '*.yml' '*.json')
        before=$work/before.yaml
        : > "$before"
      fi

      status=0
      "$RUNNER_TEMP/gangplan-bin/gangplan" check --before "$before" --after "$after" "${logs[@]}" \
        "${flags[@]}" -o markdown > "$comment" || status=$?
      if [ "$status" = 0 ] && [ -n "$removed" ]; then
        fail "the earlier manifests were not found" \
          "The base has no manifests there, and the pull request removes other YAML or JSON files. No jobs were replayed, so compare them by hand."
        status=1
      fi
      if [ -n "$remark" ]; then
        printf '\n%s\n' "$remark" >> "$comment"
      fi
      conclude "$status"
  - if: ${{ !cancelled() }}
    name: Update the comment
    shell: bash
    env:
      GH_TOKEN: ${{ github.token }}
      GH_ENTERPRISE_TOKEN: ${{ github.token }}
      MARKER: <!-- gangplan ${{ inputs.comment-id }} -->
    run: |
      export GH_HOST=${GITHUB_SERVER_URL#*://} # or gh would send the token to github.com
      comment=$RUNNER_TEMP/gangplan-comment.md
      if [ ! -s "$comment" ]; then
        printf '## ❌ gangplan check failed: the change could not be checked\n\nThe log of the job has the error.\n' > "$comment"
      fi
      cat "$comment" >> "$GITHUB_STEP_SUMMARY"
      if [ "$GITHUB_EVENT_NAME" != pull_request ]; then
        exit 0 # the comment stays that of the pull request's own check
      fi
      if [ "$(jq -r .pull_request.head.repo.full_name "$GITHUB_EVENT_PATH")" != "$GITHUB_REPOSITORY" ]; then
        exit 0 # the token of a fork cannot comment
      fi

      limit=60000 # GitHub takes 65,536 characters
      report=$(cat "$comment")
      if [ "$(wc -c < "$comment")" -gt "$limit" ]; then
        # The notice comes first, because the cut may fall into a folded part.
        report=$'**This comment is cut short. The summary of the job has the whole report.**\n\n'$(head -c "$limit" "$comment" | sed '$d')
      fi
      body=$MARKER$'\n'$report
      issues=repos/$GITHUB_REPOSITORY/issues
      number=$(jq .pull_request.number "$GITHUB_EVENT_PATH")
      id=$(gh api "$issues/$number/comments" --paginate |
        jq -s 'first(.[][] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARKER))) | .id)')
      if [ -n "$id" ]; then
        gh api "$issues/comments/$id" --method PATCH --raw-field "body=$body" --silent
      else
        gh api "$issues/$number/comments" --method POST --raw-field "body=$body" --silent
      fi
