# Filters `go test -v` to failures, skip reasons and one line per package. It ends with the names of the
# failed tests, which the other output buries, and the counts of tests and subtests.
/^ *--- PASS/                          { passed++; next }
/^ *--- FAIL/                          { failures[++failed] = $0 }
/^ *--- SKIP/                          { skipped++ }
/^=== (RUN|PAUSE|CONT|NAME)/ || /^PASS$/ { next }
                                       { print; fflush() }
END {
  for (i = 1; i <= failed; i++) print failures[i]
  printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped
}
