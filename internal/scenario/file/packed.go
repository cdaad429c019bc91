package file

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/policies"
)

// packed is the value of a policy parameter that holds several settings, such as Volcano's queues.
// A policy receives it as text. A scenario writes either that text or YAML in the layout of the
// scheduler's own configuration. Both are read into this type, so overrides treat them alike.
type packed struct {
	form    clauses.Form
	groups  [][]*clauses.Clause    // as clauses.Form.Unpack returns them
	origins map[setting]*yaml.Node // where each was written; none for those that came from text
}

// setting identifies an argument of a clause or, with an empty key, its name.
type setting struct {
	clause *clauses.Clause
	key    string
}

// packedParam returns the declaration of a policy's parameter if it is packed, or else nil.
func packedParam(policy, name string) *policies.Param {
	d, ok := policies.Lookup(PolicyName(policy))
	if !ok {
		return nil
	}
	return lists.Find(d.Params, func(p *policies.Param) bool { return p.Name == name && p.Packing.Form != clauses.Single })
}

func unpack(form clauses.Form, text string) (*packed, error) {
	groups, err := form.Unpack(text)
	return &packed{form: form, groups: groups, origins: map[setting]*yaml.Node{}}, err
}

func (p *packed) text() string { return p.form.Pack(p.groups) }

// limitKeys are the keys under which queues list amounts of resources.
var limitKeys = []string{"capability", "deserved", "guarantee", "guaranteed", "max"}

// resourceAliases maps the schedulers' names of resources to those in a parameter's text.
var resourceAliases = map[string]string{"nvidia.com/gpu": "gpu", "vcore": "cpu"}

// sections returns the keys under which the schedulers' own files group the settings of an entry.
func sections(form clauses.Form) []string {
	switch form {
	case clauses.Tiers:
		return []string{"arguments"}
	case clauses.QueueTree:
		return []string{"resources", "properties"}
	case clauses.Queues:
		return []string{"spec"}
	}
	return nil
}

// flatKey returns the key in a parameter's text for nested YAML keys joined by dots. For example,
// resources.max.nvidia.com/gpu becomes max.gpu. A section alone becomes the empty key.
func flatKey(form clauses.Form, dotted string) string {
	if alias, ok := resourceAliases[dotted]; ok && form.IsPairs() {
		return alias
	}
	head, rest, _ := strings.Cut(dotted, ".")
	if slices.Contains(sections(form), head) {
		dotted = rest
		head, rest, _ = strings.Cut(dotted, ".")
	}
	if !slices.Contains(limitKeys, head) {
		return dotted
	}
	if head == "guarantee" { // Volcano writes guarantee.resource.cpu
		rest = strings.TrimPrefix(rest+".", "resource.")
		rest = strings.TrimSuffix(rest, ".")
	}
	if alias, ok := resourceAliases[rest]; ok {
		rest = alias
	}
	return strings.TrimSuffix(head+"."+rest, ".")
}

// nestedKeys is the inverse of flatKey: it returns the YAML keys that lead to a setting.
func nestedKeys(form clauses.Form, key string) []string {
	head, resource, _ := strings.Cut(key, ".")
	isLimit := slices.Contains(limitKeys, head) && resource != ""
	switch {
	case form == clauses.Tiers && !strings.HasPrefix(key, "enable"):
		return []string{"arguments", key}
	case form == clauses.Queues && isLimit:
		return []string{head, resource}
	case form == clauses.QueueTree && isLimit:
		return []string{"resources", head, resource}
	case form == clauses.QueueTree && key != clauses.FromQuota:
		return []string{"properties", key}
	}
	return []string{key}
}

// settings lists the names and arguments in order.
func (p *packed) settings() (all []setting) {
	for _, c := range slices.Concat(p.groups...) {
		all = append(all, setting{c, ""})
		for _, key := range c.Keys() {
			all = append(all, setting{c, key})
		}
	}
	return all
}

// prefix returns the text of the first count settings.
func (p *packed) prefix(count int) string {
	groups := make([][]*clauses.Clause, len(p.groups))
	for i, list := range p.groups {
		for _, c := range list {
			if count == 0 {
				break
			}
			part, keys := &clauses.Clause{Name: c.Name}, c.Keys()
			keys = keys[:min(len(keys), count-1)]
			for _, key := range keys {
				part.Set(key, c.Text(key))
			}
			groups[i] = append(groups[i], part)
			count -= 1 + len(keys)
		}
	}
	return p.form.Pack(groups)
}

// blame returns the node of the setting that makes validate fail with err, or nil. Policies
// validate only text, so it looks for the shortest prefix that has the same error.
func (p *packed) blame(validate func(string) error, err error) *yaml.Node {
	all := p.settings()
	i := sort.Search(len(all), func(i int) bool {
		got := validate(p.prefix(i + 1))
		return got != nil && got.Error() == err.Error()
	})
	if i == len(all) {
		return nil
	}
	return p.origins[all[i]]
}

// ParamError positions an error of the validator of a policy's parameter, which is at p. In a list or a
// mapping it points to the setting at fault.
func (f *File) ParamError(p decode.Path, param *policies.Param, err error) *decode.Error {
	n := decode.Resolve(f.Node(p))
	if n != nil && n.Kind != yaml.ScalarNode && param.Packing.Form != clauses.Single {
		if value := newDecoder(f).readPacked(param.Packing.Form, n); value != nil {
			n = cmp.Or(value.blame(param.Validate, err), n)
			return decode.Errorf(f.nameOf(n), n.Line, n.Column, decode.Dotted(p), "%v", err)
		}
	}
	return f.ErrorAt(p, "%v", err)
}
