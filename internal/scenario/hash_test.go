package scenario

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/sim"
)

// exemptFromHash gives the reason for each field of sim.Config that identityOf leaves out.
var exemptFromHash = map[string]string{
	"Source":      "the workload is hashed by its description, which holds for every seed",
	"Jobs":        "a scenario sets Source instead",
	"Stable":      "a scenario leaves it to the engine, which derives it from the jobs",
	"Reference":   "it is hashed by its description, as TestReferenceFabricEntersHash shows",
	"SampleEvery": "samples observe a run and do not change it",
	"Seed":        "a stored run has its seed beside the hash",
	"PolicySeed":  "a replay sets it, and a scenario does not",
}

// A field that the hash overlooks would let a sweep reuse the cell of another scenario.
func TestEveryFieldOfConfigIsHashedOrExempt(t *testing.T) {
	base := mustResolve(t, "fabric: h100-ndr").Config
	other := mustResolve(t, "fabric: {profile: h100-ndr, nics: 1}\nscale: {cluster: 2}").Config
	for field := range reflect.TypeFor[sim.Config]().Fields() {
		changed := *base
		switch field.Name {
		case "Cluster":
			changed.Cluster = other.Cluster
		case "Fabric":
			changed.Fabric = other.Fabric
		case "configHardware":
			hardware.Of(&changed).Quotas = []hardware.DefaultQuota{{Name: "q"}}
		case "Source":
			changed.Source = nil
		case "rentalInput":
			rental.SetPools(&changed, []rental.Pool{{Name: "cloud"}})
		default:
			change(t, reflect.ValueOf(&changed).Elem().FieldByIndex(field.Index))
		}
		hashed := identityOf(&changed).hash() != identityOf(base).hash()
		reason, exempt := exemptFromHash[field.Name]
		if !hashed && !exempt {
			t.Errorf("sim.Config.%s does not change the hash: add it to identityOf, or to exemptFromHash", field.Name)
		}
		if hashed && exempt {
			t.Errorf("sim.Config.%s changes the hash, but is exempt because %s", field.Name, reason)
		}
	}
}

// change gives v another value, and leaves alone what v refers to.
func change(t *testing.T, v reflect.Value) {
	switch kind := v.Kind(); {
	case kind == reflect.Struct:
		change(t, v.Field(0))
	case kind == reflect.Array:
		change(t, v.Index(0))
	case kind == reflect.Pointer && v.IsNil():
		v.Set(reflect.New(v.Type().Elem()))
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), v.Len()+1, v.Len()+1))
	case kind == reflect.Map && v.IsNil():
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(reflect.Zero(v.Type().Key()), reflect.Zero(v.Type().Elem()))
	case kind == reflect.String:
		v.SetString(v.String() + "x")
	case kind == reflect.Bool:
		v.SetBool(!v.Bool())
	case v.CanInt():
		v.SetInt(v.Int() + 1)
	case v.CanUint():
		v.SetUint(v.Uint() + 1)
	default:
		t.Fatalf("the test cannot change a %s", v.Type())
	}
}

func TestReferenceFabricEntersHash(t *testing.T) {
	seen := map[string]string{}
	for _, reference := range []string{
		"",
		"reference: {fabric: h100-ndr}",
		"reference: {fabric: {profile: h100-ndr, nics: 1}}",
		"reference: {fabric: {profile: h100-ndr, levels: {host: {efficiency: 0.5}}}}",
		"reference: {fabric: h100-ndr, cluster: {synthetic: {hosts: 9, gpus: 8}}}",
	} {
		hash := mustResolve(t, "fabric: h100-ndr\n"+reference).Hash()
		if other, ok := seen[hash]; ok {
			t.Errorf("%q and %q have the same hash", reference, other)
		}
		seen[hash] = reference
	}
}
