package upgrade

import (
	"bufio"
	"io"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/decode"
)

func TestOnlyOldScenariosWithTablesGuessTheirEncoding(t *testing.T) {
	for fields, want := range map[string]string{
		"apiVersion: gangplan/v1alpha1, workload: {trace: a.csv}":                GuessedEncoding,
		"apiVersion: gangplan/v1alpha1, cluster: {from: {file: a.csv}}":          GuessedEncoding,
		"apiVersion: gangplan/v1alpha1, failures: {trace: a.csv}":                GuessedEncoding,
		"apiVersion: gangplan/v1alpha1, workload: {trace: a.csv}, encoding: gbk": "gbk",
		"apiVersion: gangplan/v1alpha1, workload: {jobs: []}":                    "",
		"apiVersion: gangplan/v1, workload: {trace: a.csv}":                      "",
	} {
		root := parsed(t, "{kind: Scenario, "+fields+"}")
		Document(root)
		got := ""
		if n := decode.Child(root, "encoding"); n != nil {
			got = n.Value
		}
		if got != want {
			t.Errorf("%s: encoding %q, want %q", fields, got, want)
		}
	}
}

func TestGuessText(t *testing.T) {
	for stored, want := range map[string]string{
		"\ufeffZoë;Zo\xeb\n":                "Zoë;Zoë\n",
		"\xca\xd3\xbe\xf5,1":                "ÊÓ¾õ,1", // its middle is valid UTF-8
		"i\x00d\x00\xeb\x00":                "idë",
		"\x00i\x00d\x00\xeb":                "idë",
		"\xff\xfei\x00d\x00":                "id",
		strings.Repeat("视觉,Zo\xeb\n", 3000): strings.Repeat("视觉,Zoë\n", 3000),
	} {
		got, err := io.ReadAll(GuessText(bufio.NewReader(strings.NewReader(stored))))
		if string(got) != want || err != nil {
			t.Errorf("%.20q: %.20q, %v; want %.20q", stored, got, err, want)
		}
	}
}
