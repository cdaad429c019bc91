package tracetool

import (
	"cmp"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Anonymize numbers all names in the order of their appearance, so equal names stay equal and
// nothing can be guessed from a hash. It also returns the names that it keeps, because they have a meaning
// to gangplan, although a site may have chosen them: GPU models, model profiles and vendors' resources.
func Anonymize(jobs *joblist.List) (anonymous *joblist.List, kept []string) {
	a := &aliases{byPrefix: map[string]map[string]string{}, kept: map[string]bool{}, levels: map[string]string{}}
	anonymous = &joblist.List{}
	for _, j := range jobs.All() {
		a.replace(reflect.ValueOf(j).Elem(), "")
		anonymous.Append(j)
	}
	return anonymous, slices.Sorted(maps.Keys(a.kept))
}

type aliases struct {
	byPrefix map[string]map[string]string // from a prefix and a name to its replacement
	kept     map[string]bool
	levels   map[string]string // from a usual name of a level to the key that has got it
}

// Any other field is replaced, so that a new field of a job cannot leak.
var (
	keptFields = []string{"Operator", "Effect", "Event", "Action", "Kind"}
	prefixes   = map[string]string{"ID": "job", "Tenant": "tenant", "Queue": "queue", "Image": "image",
		"Namespace": "namespace", "Namespaces": "namespace", "Node": "node", "Job": "job", "Array": "job", "User": "user",
		"Account": "tenant", "RecordedQueue": "queue", "QOS": "qos", "PriorityClass": "class", "PodPriorityClass": "class",
		"Reservation": "reservation"}

	standardResource = regexp.MustCompile(`^(ephemeral-storage|hugepages-\d+\w*)$`)
	vendorResource   = regexp.MustCompile(`^([\w.-]+\.)?(nvidia|amd|intel|google|amazon|amazonaws)\.com/`)

	standardLevel = regexp.MustCompile(`^(kubernetes\.io/hostname|topology\.kubernetes\.io/(zone|region))$`)
	usualLevel    = regexp.MustCompile(`^(host|node|rack|row|leaf|spine|core|switch|pod|(sub)?block|zone|region|clique|tier-\d+)$`)
)

func (a *aliases) of(name, field string) string {
	ofPodSet := field == "Name" || field == "PodSet"
	switch {
	case name == "", ofPodSet && (name == workloads.WorkersPodSet || name == workloads.RestPodSet):
		return name
	case field == "Models", field == "GPUType":
		a.kept[name] = true
		return name
	case field == "Partition":
		names := strings.Split(name, ",")
		for i := range names {
			names[i] = a.number("partition", names[i])
		}
		return strings.Join(names, ",")
	case field == "Extended":
		return a.resource(name)
	case field == "Level":
		return a.level(name)
	}
	return a.number(cmp.Or(prefixes[field], "name"), name)
}

func (a *aliases) number(prefix, name string) string {
	if a.byPrefix[prefix] == nil {
		a.byPrefix[prefix] = map[string]string{}
	}
	numbered := a.byPrefix[prefix]
	if numbered[name] == "" {
		numbered[name] = prefix + "-" + strconv.Itoa(len(numbered)+1)
	}
	return numbered[name]
}

// resource keeps what makes a resource a GPU or an RDMA device.
func (a *aliases) resource(name string) string {
	switch {
	case standardResource.MatchString(name):
		return name
	case vendorResource.MatchString(name):
		a.kept[name] = true
		return name
	case strings.HasSuffix(name, "/gpu"):
		return a.number("vendor", name) + ".example.com/gpu"
	case strings.HasPrefix(name, "rdma/"):
		return a.number("rdma/resource", name)
	}
	return a.number("example.com/resource", name)
}

// level shortens a topology key to a usual name such as rack, unless another key has that name.
func (a *aliases) level(key string) string {
	if standardLevel.MatchString(key) {
		return key
	}
	name := key[strings.LastIndex(key, "/")+1:]
	if usualLevel.MatchString(name) && cmp.Or(a.levels[name], key) == key {
		a.levels[name] = key
		return name
	}
	return a.number("level", key)
}

// replace copies slices, maps and pointers before it changes them, since jobs share them.
func (a *aliases) replace(v reflect.Value, field string) {
	if v.IsZero() || slices.Contains(keptFields, field) {
		return
	}
	if model, ok := v.Interface().(*workloads.ModelProfile); ok {
		a.kept[model.Name] = true
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(a.of(v.String(), field))
	case reflect.Pointer:
		v.Set(a.copyOf(v.Elem(), field).Addr())
	case reflect.Struct:
		if r, ok := v.Addr().Interface().(*topology.Requirement); ok && (r.Operator == topology.Gt || r.Operator == topology.Lt) {
			r.Key = a.of(r.Key, field) // the value must remain a number
			return
		}
		for i := range v.NumField() {
			a.replace(v.Field(i), v.Type().Field(i).Name)
		}
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.Zero(v.Type()), v))
		fallthrough
	case reflect.Array:
		for i := range v.Len() {
			a.replace(v.Index(i), field)
		}
	case reflect.Map:
		keys, own := v.MapKeys(), reflect.MakeMap(v.Type())
		slices.SortFunc(keys, func(x, y reflect.Value) int { return cmp.Compare(x.String(), y.String()) })
		for _, key := range keys {
			own.SetMapIndex(a.copyOf(key, field), a.copyOf(v.MapIndex(key), field))
		}
		v.Set(own)
	}
}

func (a *aliases) copyOf(v reflect.Value, field string) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	a.replace(own, field)
	return own
}
