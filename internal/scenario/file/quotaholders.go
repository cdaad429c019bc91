package file

import (
	"regexp"
	"slices"
	"strconv"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// holderLists are the lists whose entries have a quota, in a scenario or in the parameters of a policy.
var holderLists = []string{"queues", "cohorts", "accounts", "users", "qos"}

// amountField matches the fields of such an entry that scale.quotas multiplies.
var amountField = regexp.MustCompile(`^(quota|resourceGroups|borrowingLimit|lendingLimit|grpTRES|capability|deserved|guaranteed?|max)$`)

// QuotaHolders returns the names of the queues, cohorts, accounts or QOS of f whose quota an override states.
func (f *File) QuotaHolders(o Override) []string {
	steps, _ := SplitPath(o.Path.String())
	steps = (&overrider{Decoder: newDecoder(&File{root: f.root}), given: &o}).findModelQuota(steps)

	// The last list counts, since an account has users.
	for i, list := range slices.Backward(steps) {
		if list.bracket || !slices.Contains(holderLists, list.Name) {
			continue
		}
		switch below := steps[i+1:]; {
		case len(below) == 0:
			return lists.Map(decode.Resolve(o.Value.Node).Content, EntryName)
		case len(below) == 1 || amountField.MatchString(below[1].Name):
			return []string{f.entryAt(steps[:i+2])}
		}
		break
	}
	return nil
}

// entryAt returns the name of the entry of a list to which some steps lead, the last of them by its name or its position.
func (f *File) entryAt(steps []step) string {
	n := f.root
	for _, s := range steps {
		if n = childAt(n, s); n == nil { // the parameter of a policy can be text, whose entries have no positions
			return steps[len(steps)-1].Name
		}
	}
	return EntryName(n)
}

func childAt(n *yaml.Node, s step) *yaml.Node {
	if !s.bracket {
		return decode.Child(n, s.Name)
	}
	for i, entry := range decode.Resolve(n).Content {
		isAtPosition := !s.quoted && s.Name == strconv.Itoa(i)
		if isAtPosition || EntryName(entry) == s.Name {
			return entry
		}
	}
	return nil
}
