package kustomize

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"io"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
)

// IsCompressed reports whether the key of a ConfigMap's entry says that it holds gzip.
func IsCompressed(key string) bool { return strings.HasSuffix(key, ".gz") }

// Compress returns a text as the value of such an entry in binaryData.
func Compress(text string) string {
	var compressed bytes.Buffer // no write to it fails
	w := gzip.NewWriter(&compressed)
	_, _ = w.Write([]byte(text))
	_ = w.Close()
	return base64.StdEncoding.EncodeToString(compressed.Bytes())
}

// Decompress returns the text of such a value. The limit is that of the scenario, which keeps the text.
func Decompress(encoded string) (string, error) {
	r, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(encoded)))
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(limits.ScenarioBytes.Reader(r))
	return string(text), err
}
