package prometheus

import (
	"context"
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

// slept adds up the pauses between attempts.
var slept time.Duration

func TestMain(m *testing.M) {
	sleep = func(_ context.Context, pause time.Duration) error {
		slept += pause
		return nil
	}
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

func TestAttemptsWait(t *testing.T) {
	for _, c := range []struct {
		status     int
		retryAfter string
		want       time.Duration
	}{
		{http.StatusGatewayTimeout, "", (1 + 2 + 4) * time.Second},
		{http.StatusTooManyRequests, "10", 30 * time.Second},
		{http.StatusServiceUnavailable, "Thu, 01 Jan 2026 00:01:00 GMT", 3 * time.Minute},
	} {
		var requests atomic.Int32
		url := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if requests.Add(1) >= attempts {
				onePod.ServeHTTP(w, r)
				return
			}
			w.Header().Set("Date", "Thu, 01 Jan 2026 00:00:00 GMT")
			w.Header().Set("Retry-After", c.retryAfter)
			w.WriteHeader(c.status)
		}))
		slept = 0
		if _, err := tryFetch(t, Connection{URL: url}, ""); err != nil || slept != c.want {
			t.Errorf("status %d: %v after pauses of %v, want %v", c.status, err, slept, c.want)
		}
	}
}

func TestAPartialReplyIsNotTakenForTheWhole(t *testing.T) {
	for _, mark := range []string{`"warnings":["a store is unavailable"]`, `"isPartial":true`} {
		var partial atomic.Int32 // replies still to come
		request := Request{From: time.Unix(epoch, 0), To: time.Unix(epoch+7200, 0)}
		request.URL = serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if partial.Add(-1) < 0 {
				onePod.ServeHTTP(w, r)
				return
			}
			fmt.Fprintf(w, `{"status":"success",%s,"data":{"resultType":"vector","result":[]}}`, mark)
		}))
		fetchAfter := func(replies int32) (*Log, error) {
			partial.Store(replies)
			return Fetch(t.Context(), request)
		}
		if log, err := fetchAfter(attempts - 1); err != nil || log.Holes != nil {
			t.Errorf("%s for a while: %v, %v", mark, err, log)
		}
		_, err := fetchAfter(attempts)
		expectError(t, err, "--accept-gaps")
		request.AcceptGaps = true
		log, err := fetchAfter(attempts)
		if err != nil || len(log.Holes) != 1 {
			t.Fatalf("%s, accepted: %v, %v", mark, err, log)
		}
		expectNote(t, log, "jobs in 1h from 2026-01-01T00:00:00Z on")
	}
}

func TestRefusedPiecesAreHalved(t *testing.T) {
	for _, errorType := range []string{"execution", "422"} {
		checkHalving(t, errorType)
	}
}

func checkHalving(t *testing.T, errorType string) {
	limited := func(most time.Duration) Connection {
		return Connection{URL: serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			millis, _ := strconv.ParseInt(queryPattern.FindStringSubmatch(r.FormValue("query"))[4], 10, 64)
			if millis > most.Milliseconds() {
				w.WriteHeader(http.StatusUnprocessableEntity)
				fmt.Fprintf(w, `{"status":"error","errorType":%q,"error":"%stoo many samples"}`, errorType, strings.Repeat("cannot evaluate: ", 40))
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
