package traces

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// setExtended reads extended resources, as in rdma/hca=1|ephemeral-storage=20GiB.
func setExtended(c *context, p *podSet, s string) error {
	p.Extended = map[string]int64{}
	for part := range strings.SplitSeq(s, "|") {
		name, amount, _ := strings.Cut(strings.TrimSpace(part), "=")
		n, err := parseMemory(amount)
		if _, twice := p.Extended[name]; err != nil || name == "" || twice {
			return fmt.Errorf("%s: expected NAME=AMOUNT such as rdma/hca=1, and each name once", decode.Quote(part))
		}
		if name, err = c.intern(name); err != nil {
			return err
		}
		p.Extended[name] = n
	}
	return nil
}

func getExtended(p *podSet) string {
	if len(p.Extended) == 0 {
		return ""
	}
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(p.Extended)) {
		parts = append(parts, name+"="+strconv.FormatInt(p.Extended[name], 10))
	}
	return strings.Join(parts, "|")
}
