package prometheus

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	firstBackoff = time.Millisecond
	os.Exit(m.Run())
}

var onePod = &fakeCluster{interval: 60, pods: []fakePod{{"a", "", "", 100, 100, 5000, true}}}

func tryFetch(t *testing.T, c Connection, filter string) (*Log, error) {
	return Fetch(t.Context(), Request{Connection: c, Filter: filter, From: time.Unix(epoch, 0), To: time.Unix(epoch+7200, 0)})
}

func expectError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("error %v, want %q", err, text)
	}
}

func tempFile(t *testing.T, content []byte) string {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestRetriesAreBounded(t *testing.T) {
	for _, c := range []struct {
		status, failures, requests int32
		want                       string
	}{
		{http.StatusServiceUnavailable, attempts - 1, 0, ""},
		{http.StatusTooManyRequests, attempts - 1, 0, ""},
		{http.StatusBadGateway, 1000, attempts, "after 4 attempts"},
		{http.StatusUnauthorized, 1000, 1, "check --token-file"},
		{http.StatusNotFound, 1000, 1, "/api/v1/query"},
	} {
		var requests atomic.Int32
		url := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if requests.Add(1) <= c.failures {
				w.WriteHeader(int(c.status))
				return
			}
			onePod.ServeHTTP(w, r)
		}))
		_, err := tryFetch(t, Connection{URL: url}, "")
		if c.want == "" && err != nil {
			t.Errorf("status %d: %v", c.status, err)
		}
		if c.want != "" {
			expectError(t, err, c.want)
			if requests.Load() != c.requests {
				t.Errorf("status %d: %d requests, want %d", c.status, requests.Load(), c.requests)
			}
		}
	}
}

func TestRefusedPiecesAreHalved(t *testing.T) {
	limited := func(most time.Duration) Connection {
		return Connection{URL: serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			millis, _ := strconv.ParseInt(queryPattern.FindStringSubmatch(r.FormValue("query"))[4], 10, 64)
			if millis > most.Milliseconds() {
				w.WriteHeader(http.StatusUnprocessableEntity)
				fmt.Fprint(w, `{"status":"error","errorType":"execution","error":"query processing would load too many samples"}`)
				return
			}
			onePod.ServeHTTP(w, r)
		}))}
	}
	log, err := tryFetch(t, limited(20*time.Minute), "")
	if err != nil {
		t.Fatal(err)
	}
	expectJobs(t, log, outline{"ml/a", 1, 8, 100, 0, 4900, false})
	_, err = tryFetch(t, limited(time.Second), "")
	expectError(t, err, "too many samples; narrow it with --filter")
}

func TestTokenHeadersFilterAndCA(t *testing.T) {
	s := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		filtered := strings.Contains(r.FormValue("query"), `cluster="a"}`)
		if r.Header.Get("Authorization") != "Bearer s3cret" || r.Header.Get("X-Scope-OrgID") != "lab" || !filtered {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		onePod.ServeHTTP(w, r)
	}))
	defer s.Close()
	c := Connection{URL: s.URL, TokenFile: tempFile(t, []byte("s3cret\n")), Headers: []string{"X-Scope-OrgID: lab"}}
	_, err := tryFetch(t, c, `{cluster="a"}`)
	expectError(t, err, "--ca-file")
	c.CAFile = tempFile(t, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}))
	if _, err := tryFetch(t, c, `{cluster="a"}`); err != nil {
		t.Error(err)
	}
	_, err = tryFetch(t, c, `cluster=a`)
	expectError(t, err, "expected label matchers")
}

func TestCredentialsAreNeverShownOrPassedOn(t *testing.T) {
	echo := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, password, _ := r.BasicAuth()
		http.Error(w, fmt.Sprint(r.URL, r.Header["Authorization"], r.Header["X-Key"], user, password), http.StatusInternalServerError)
	}))
	other := serve(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a redirect reached another server") }))
	token := tempFile(t, []byte("s3cret-token"))
	for _, c := range []Connection{
		{URL: echo, TokenFile: token, Headers: []string{"X-Key: s3cret-key"}},
		{URL: strings.Replace(echo, "//", "//me:s3cret-password@", 1) + "?key=s3cret-query"},
		{URL: "me:s3cret@no scheme"},
		{URL: echo, Headers: []string{"Bearer s3cret"}},
		{URL: echo, TokenFile: filepath.Join(t.TempDir(), "s3cret")},
		{URL: serve(t, http.RedirectHandler(other, http.StatusTemporaryRedirect)), TokenFile: token},
	} {
		const encoded = "bWU6czNjcmV0" // the start of me:s3cret-password in base64
		_, err := tryFetch(t, c, "")
		if err == nil || strings.Contains(err.Error(), "s3cret") || strings.Contains(err.Error(), encoded) {
			t.Errorf("%+v: error %v", c, err)
		}
	}
}
