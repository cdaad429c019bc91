package prometheus

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/prometheus/client_golang/api"
	v1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Connection says how to reach a server. Errors and notes never contain its credentials.
type Connection struct {
	URL       string
	TokenFile string   // holds a bearer token
	CAFile    string   // PEM certificates that replace the system's
	Headers   []string // each "Name: value"
}

const (
	attempts     = 4
	queryTimeout = 3 * time.Minute // Prometheus itself gives up after two
	// maxReplyBytes keeps one reply from exhausting memory. A larger one is asked for in shorter pieces.
	maxReplyBytes = 128 << 20

	firstBackoff      = time.Second      // doubles with each attempt
	longestPauseAsked = 15 * time.Minute // by Retry-After
	shortestTimeout   = 10 * time.Second // of a gateway
)

// sleep waits unless ctx ends first. Tests replace it.
var sleep = func(ctx context.Context, pause time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(pause):
		return nil
	}
}

// errPartial marks a reply that may lack series.
var errPartial = errors.New("the reply is partial")

// errTooLarge marks a query that may succeed for a shorter period.
var errTooLarge = errors.New("the query is too large")

var errRedirect = errors.New("the server redirects to another host, which would receive the credentials; give that URL if you trust it")

// server runs queries.
type server struct {
	api      v1.API
	shown    string   // the URL without credentials
	secrets  []string // longest first
	warnings []string // of the server, distinct

	transport *headerTransport
}

func connect(c Connection) (*server, error) {
	address, err := url.Parse(c.URL)
	if err != nil || address.Host == "" || address.Scheme != "http" && address.Scheme != "https" {
		return nil, errors.New("--prometheus: expected a URL that begins with http:// or https://")
	}
	header, err := requestHeader(c)
	if err != nil {
		return nil, err
	}
	transport := http.DefaultTransport.(*http.Transport).Clone()
	if c.CAFile != "" {
		transport.TLSClientConfig, err = trustOnly(c.CAFile)
		if err != nil {
			return nil, err
		}
	}
	outer := &headerTransport{next: transport, header: header}
	client, err := api.NewClient(api.Config{
		Address: c.URL,
		Client:  &http.Client{Transport: outer, CheckRedirect: sameOrigin},
	})
	if err != nil {
		return nil, errors.New("--prometheus: the URL is not valid")
	}
	shown := url.URL{Scheme: address.Scheme, Host: address.Host, Path: address.Path}
	return &server{api: v1.NewAPI(client), shown: shown.String(), secrets: secretsOf(address, header), transport: outer}, nil
}

var headerPattern = regexp.MustCompile("^([A-Za-z0-9!#$%&'*+.^_`|~-]+):[ \t]*([^\x00-\x1f]*)$")

func requestHeader(c Connection) (http.Header, error) {
	header := http.Header{}
	for i, given := range c.Headers {
		m := headerPattern.FindStringSubmatch(given)
		if m == nil {
			return nil, fmt.Errorf("--header number %d: expected 'Name: value' on one line", i+1)
		}
		header.Add(m[1], m[2])
	}
	if c.TokenFile == "" {
		return header, nil
	}
	content, err := os.ReadFile(c.TokenFile)
	if pathError, ok := errors.AsType[*os.PathError](err); ok {
		// The path is left out, since it may be the token itself, given by mistake.
		return nil, fmt.Errorf("--token-file: %w: expected the name of a file that holds the token", pathError.Err)
	}
	words := strings.Fields(string(content))
	if len(words) != 1 {
		return nil, fmt.Errorf("--token-file %s: expected the token alone, on one line", c.TokenFile)
	}
	header.Set("Authorization", "Bearer "+words[0])
	return header, nil
}

func trustOnly(caFile string) (*tls.Config, error) {
	content, err := os.ReadFile(caFile)
	if err != nil {
		return nil, fmt.Errorf("--ca-file: %w", err)
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(content) {
		return nil, fmt.Errorf("--ca-file %s: expected certificates in PEM format", caFile)
	}
	return &tls.Config{RootCAs: pool}, nil
}

func sameOrigin(next *http.Request, earlier []*http.Request) error {
	first := earlier[0].URL
	if next.URL.Host != first.Host || next.URL.Scheme != first.Scheme {
		return errRedirect
	}
	if len(earlier) >= 10 {
		return errors.New("the server redirects in a loop")
	}
	return nil
}

// headerTransport adds the user's headers to each request, and bounds each reply.
type headerTransport struct {
	next   http.RoundTripper
	header http.Header

	// Of the last reply, since the client does not pass them on. Queries run one at a time.
	retryAfter time.Duration
	isPartial  bool
}

// RoundTrip implements http.RoundTripper.
func (t *headerTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	request = request.Clone(request.Context())
	maps.Copy(request.Header, t.header)
	if host := t.header.Get("Host"); host != "" {
		request.Host = host
	}
	t.retryAfter, t.isPartial = 0, false
	reply, err := t.next.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	t.retryAfter = retryAfter(reply.Header)
	body := bufio.NewReader(reply.Body)
	head, _ := body.Peek(64) // an error comes again when the body is read
	t.isPartial = partialFlag.Match(head)
	reply.Body = http.MaxBytesReader(nil, bufferedBody{body, reply.Body}, maxReplyBytes)
	return reply, nil
}

// partialFlag is how a cluster of VictoriaMetrics begins a reply for which a storage node was missing.
var partialFlag = regexp.MustCompile(`"isPartial":\s*true`)

type bufferedBody struct {
	io.Reader
	io.Closer
}

// retryAfter returns the pause that a reply asks for, in seconds or until a date, or at most 0.
func retryAfter(header http.Header) time.Duration {
	value := header.Get("Retry-After")
	if seconds, err := strconv.ParseUint(value, 10, 31); err == nil {
		return time.Duration(seconds) * time.Second
	}
	date, err := http.ParseTime(value)
	if err != nil {
		return 0
	}
	now, err := http.ParseTime(header.Get("Date")) // the clocks may differ
	if err != nil {
		now = time.Now()
	}
	return date.Sub(now)
}

// secretsOf lists the texts to hide, since a server or a proxy may echo a request.
func secretsOf(address *url.URL, header http.Header) (secrets []string) {
	password, _ := address.User.Password()
	secrets = append(secrets, address.User.Username(), password, address.User.String(), address.RawQuery)
	if address.User != nil {
		basic := &http.Request{Header: http.Header{}}
		basic.SetBasicAuth(address.User.Username(), password)
		secrets = append(secrets, strings.TrimPrefix(basic.Header.Get("Authorization"), "Basic "))
	}
	for _, values := range address.Query() {
		secrets = append(secrets, values...)
	}
	for _, values := range header {
		for _, value := range values {
			secrets = append(secrets, value, value[strings.LastIndex(value, " ")+1:])
		}
	}
	const shortest = 4 // a shorter text is no credential, and would garble messages
	secrets = slices.DeleteFunc(secrets, func(s string) bool { return len(s) < shortest })
	slices.SortFunc(secrets, func(a, b string) int { return len(b) - len(a) })
	return secrets
}

// printable returns a text of the server on one short line, without credentials.
func (s *server) printable(message string) string {
	for _, secret := range s.secrets {
		message = strings.ReplaceAll(message, secret, "[hidden]")
	}
	message = strings.Join(strings.FieldsFunc(message, func(r rune) bool { return r <= ' ' }), " ")
	const head, tail = 100, 300 // a chain of errors has its cause at the end
	if letters := []rune(message); len(letters) > head+tail {
		return string(letters[:head]) + "…" + string(letters[len(letters)-tail:])
	}
	return message
}

// query evaluates an expression at a time, and retries failures that may pass. If the last reply is
// partial, it returns that reply with an error that wraps errPartial.
func (s *server) query(ctx context.Context, expression string, at time.Time) (model.Value, error) {
	backoff := firstBackoff
	for attempt := 1; ; attempt++ {
		began := time.Now()
		value, err := s.try(ctx, expression, at)
		isLast := attempt == attempts
		// A gateway gives the same status if its server is down and if it has waited too long for it.
		gaveUpWaiting := isGatewayTimeout(err) && (isLast || time.Since(began) >= shortestTimeout)
		pause := max(backoff, s.transport.retryAfter)
		switch {
		case err == nil:
			return value, nil
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case isTooLarge(err):
			return nil, fmt.Errorf("%s: %w: %s", s.shown, errTooLarge, s.describe(err))
		case gaveUpWaiting:
			return nil, fmt.Errorf("%s: the server is down, or %w: %s", s.shown, errTooLarge, s.describe(err))
		case !mayPass(err):
			return nil, fmt.Errorf("%s: %s", s.shown, s.describe(err))
		case isLast && errors.Is(err, errPartial):
			return value, fmt.Errorf("%s: after %d attempts %w", s.shown, attempts, err)
		case isLast:
			return nil, fmt.Errorf("%s: after %d attempts: %s", s.shown, attempts, s.describe(err))
		case pause > longestPauseAsked:
			return nil, fmt.Errorf("%s: %s; the server asks for a pause of %s, so fetch again later", s.shown, s.describe(err), pause)
		}
		if err := sleep(ctx, pause); err != nil {
			return nil, err
		}
		backoff *= 2
	}
}

// harmlessWarning matches the remarks of the query engine, and Thanos's on a period that no store has, which
// shows as a gap. Stores word their failures freely, so any other warning may mean that series are missing.
var harmlessWarning = regexp.MustCompile(`^PromQL (info|warning)|No StoreAPIs matched`)

func (s *server) try(ctx context.Context, expression string, at time.Time) (model.Value, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	value, warnings, _, err := s.api.Query(ctx, expression, at)
	if err != nil {
		return nil, err
	}
	if s.transport.isPartial {
		return value, errPartial
	}
	for _, w := range warnings {
		w = s.printable(w)
		if !harmlessWarning.MatchString(w) {
			return value, fmt.Errorf("%w: %s", errPartial, w)
		}
		s.warnings = lists.AppendNew(s.warnings, w)
	}
	return value, nil
}

// The client reports a status that has no reply of Prometheus's own only in its message.
func hasStatus(e *v1.Error, codes ...string) bool {
	return slices.ContainsFunc(codes, func(code string) bool { return strings.HasSuffix(e.Msg, "error: "+code) })
}

func isTooLarge(err error) bool {
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return true
	}
	e, ok := errors.AsType[*v1.Error](err)
	if !ok {
		return false
	}
	timedOut := e.Type == v1.ErrTimeout || strings.Contains(e.Detail, "query timed out")
	const ofVictoriaMetrics = "422" // its type of error is the status
	return timedOut || e.Type == v1.ErrExec || e.Type == ofVictoriaMetrics || hasStatus(e, "413")
}

func isGatewayTimeout(err error) bool {
	e, ok := errors.AsType[*v1.Error](err)
	return ok && hasStatus(e, "504")
}

func mayPass(err error) bool {
	if e, ok := errors.AsType[*v1.Error](err); ok {
		return e.Type == v1.ErrServer || hasStatus(e, "408", "429")
	}
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	return !untrusted && !errors.Is(err, errRedirect)
}

// describe returns the cause of an error, with a remedy where one is known.
func (s *server) describe(err error) string {
	if request, ok := errors.AsType[*url.Error](err); ok {
		err = request.Err // without the URL
	}
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
		return s.printable(err.Error()) + "; give the server's CA with --ca-file"
	}
	e, ok := errors.AsType[*v1.Error](err)
	switch {
	case !ok:
		return s.printable(err.Error())
	case hasStatus(e, "401", "403"):
		return s.printable(e.Msg) + "; the server refuses access: check --token-file and --header"
	case hasStatus(e, "404"), e.Type == v1.ErrBadResponse:
		return s.printable(e.Msg) + "; expected the URL under which the server has /api/v1/query"
	}
	return s.printable(strings.TrimSpace(e.Msg + " " + e.Detail))
}
