package tracetool

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Anonymize numbers all names in the order of their appearance, so equal names stay equal and
// nothing can be guessed from a hash. It keeps the names of hardware, levels and model profiles.
func Anonymize(jobs []workloads.Job) {
	names := aliases{}
	for i := range jobs {
		names.replace(reflect.ValueOf(&jobs[i]).Elem(), "")
	}
}

// aliases maps a prefix and a name to its replacement.
type aliases map[string]map[string]string

// Any other field is replaced, so that a new field of a job cannot leak.
var (
	keptFields = []string{"Model", "Models", "Level", "Operator", "Effect"}
	prefixes   = map[string]string{"ID": "job", "Tenant": "tenant", "Queue": "queue", "Image": "image",
		"Namespace": "namespace", "Namespaces": "namespace", "Node": "node", "Extended": "example.com/resource"}

	// Other resources are named after their owner's domain.
	vendorResource = regexp.MustCompile(
		`^(ephemeral-storage$|hugepages-|rdma/|([\w.-]+\.)?(nvidia|amd|intel|google|amazon|amazonaws)\.com/)`)
)

func (a aliases) of(name, field string) string {
	ofPodSet := field == "Name" || field == "PodSet"
	if name == "" || field == "Extended" && vendorResource.MatchString(name) ||
		ofPodSet && (name == workloads.WorkersPodSet || name == workloads.RestPodSet) {
		return name
	}
	prefix := cmp.Or(prefixes[field], "name")
	if a[prefix] == nil {
		a[prefix] = map[string]string{}
	}
	if a[prefix][name] == "" {
		a[prefix][name] = prefix + "-" + strconv.Itoa(len(a[prefix])+1)
	}
	return a[prefix][name]
}

// replace copies slices, maps and pointers before it changes them, since jobs share them.
func (a aliases) replace(v reflect.Value, field string) {
	if v.IsZero() || slices.Contains(keptFields, field) {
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

func (a aliases) copyOf(v reflect.Value, field string) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	a.replace(own, field)
	return own
}
