package prometheus

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/api"
	v1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"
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
)

// firstBackoff doubles with each attempt. Tests shorten it.
var firstBackoff = time.Second

// errTooLarge marks a query that may succeed for a shorter period.
var errTooLarge = errors.New("the query is too large")

var errRedirect = errors.New("the server redirects to another host, which would receive the credentials; give that URL if you trust it")

// server runs queries.
type server struct {
	api      v1.API
	shown    string   // the URL without credentials
	secrets  []string // longest first
	warnings []string // of the server, distinct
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
	client, err := api.NewClient(api.Config{
		Address: c.URL,
		Client:  &http.Client{Transport: &headerTransport{transport, header}, CheckRedirect: sameOrigin},
	})
	if err != nil {
		return nil, errors.New("--prometheus: the URL is not valid")
	}
	shown := url.URL{Scheme: address.Scheme, Host: address.Host, Path: address.Path}
	return &server{api: v1.NewAPI(client), shown: shown.String(), secrets: secretsOf(address, header)}, nil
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
}

// RoundTrip implements http.RoundTripper.
func (t *headerTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	request = request.Clone(request.Context())
	for name, values := range t.header {
		request.Header[name] = values
	}
	if host := t.header.Get("Host"); host != "" {
		request.Host = host
	}
	reply, err := t.next.RoundTrip(request)
	if err == nil {
		reply.Body = http.MaxBytesReader(nil, reply.Body, maxReplyBytes)
	}
	return reply, err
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
	const most = 300
	if letters := []rune(message); len(letters) > most {
		return string(letters[:most]) + "…"
	}
	return message
}

// query evaluates an expression at a time, and retries failures that may pass.
func (s *server) query(ctx context.Context, expression string, at time.Time) (model.Value, error) {
	backoff := firstBackoff
	for attempt := 1; ; attempt++ {
		value, err := s.try(ctx, expression, at)
		switch {
		case err == nil:
			return value, nil
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case isTooLarge(err):
			return nil, fmt.Errorf("%s: %w: %s", s.shown, errTooLarge, s.describe(err))
		case !mayPass(err):
			return nil, fmt.Errorf("%s: %s", s.shown, s.describe(err))
		case attempt == attempts:
			return nil, fmt.Errorf("%s: after %d attempts: %s", s.shown, attempts, s.describe(err))
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(backoff):
			backoff *= 2
		}
	}
}

func (s *server) try(ctx context.Context, expression string, at time.Time) (model.Value, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	value, warnings, err := s.api.Query(ctx, expression, at)
	for _, w := range warnings {
		if w = s.printable(w); !slices.Contains(s.warnings, w) {
			s.warnings = append(s.warnings, w)
		}
	}
	return value, err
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
	return timedOut || e.Type == v1.ErrExec || hasStatus(e, "413", "504")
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
