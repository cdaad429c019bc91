# Filters `go test -v` to failures, skip reasons and one line per package, then prints the counts of
# tests and subtests.
/^ *--- PASS/                          { passed++; next }
/^ *--- FAIL/                          { failed++ }
/^ *--- SKIP/                          { skipped++ }
/^=== (RUN|PAUSE|CONT|NAME)/ || /^PASS$/ { next }
                                       { print; fflush() }
END { printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped }
