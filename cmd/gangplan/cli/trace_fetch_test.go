package cli

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"
)

func TestFailedFetchWritesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/empty") {
			fmt.Fprint(w, `{"status":"success","data":{"resultType":"vector","result":[]}}`)
			return
		}
		w.WriteHeader(http.StatusForbidden)
	}))
	defer s.Close()
	const period = " --from now-2h --to now"
	for flags, text := range map[string]string{
		period + " --out jobs.csv":                                                "expected --prometheus",
		period + " --out jobs.csv --prometheus " + s.URL:                          "refuses access",
		period + " --out jobs.csv --prometheus " + s.URL + "/empty":               "no series kube_pod_status_phase",
		period + " --out none/jobs.csv --prometheus " + s.URL:                     "there is no folder",
		period + " --out jobs.csv --header Authorization: Bearer x":               "put a value with spaces in quotes",
		" --from 2026-03-02 --to 2026-03-01 --out jobs.csv --prometheus " + s.URL: "after --from",
		" --from yesterday --to now --out jobs.csv --prometheus " + s.URL:         "expected a time such as",
	} {
		expectCommand(t, "trace fetch"+flags, exitUsage, text)
	}
	if files, err := os.ReadDir("."); err != nil || len(files) > 0 {
		t.Errorf("left behind: %v, %v", files, err)
	}
}

func TestParseMoment(t *testing.T) {
	now := time.Date(2026, 3, 15, 0, 0, 0, 0, time.UTC)
	for _, value := range []string{"2026-03-01", "2026-03-01 00:00", "2026-03-01T01:00:00+01:00", "1772323200", "now-2w"} {
		if got, err := parseMoment("--from", value, now); err != nil || !got.Equal(now.AddDate(0, 0, -14)) {
			t.Errorf("%s: %v, %v", value, got, err)
		}
	}
}
