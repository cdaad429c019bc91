package training

import "strings"

// ProfileFor returns the fabric profile of the reference system for a GPU product name, by default
// that of the H100.
func ProfileFor(gpu string) string {
	for _, p := range [...]struct{ word, profile string }{
		{"gb200", "gb200-nvl72"}, {"gb300", "gb200-nvl72"}, {"b200", "b200-400g"}, {"b300", "b300-800g"},
		{"a100", "a100-hdr"}, {"a800", "a100-hdr"},
	} {
		if strings.Contains(strings.ToLower(gpu), p.word) {
			return p.profile
		}
	}
	return "h100-ndr"
}
