package scenario

import (
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/policies"
)

// object is a JSON Schema, or a map of them.
type object = map[string]any

func encodeJSON(t *testing.T, schema object) string {
	data, err := json.MarshalIndent(schema, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	return string(data) + "\n"
}

func ref(name string) object { return object{"$ref": "#/$defs/" + name} }

func requires(names ...string) object { return object{"required": names} }

func exactlyOne(names ...string) (options []object) {
	for _, name := range names {
		options = append(options, requires(name))
	}
	return options
}

// onlyKeys restricts a mapping to the declared fields of T and some extra keys.
func onlyKeys[T any](extra ...string) object {
	for _, f := range file.SchemaOf(reflect.TypeFor[T]()).Fields {
		extra = append(extra, strings.Fields(f.Name+" "+f.Alias)...)
	}
	return object{"propertyNames": object{"enum": extra}}
}

func unitPattern(units []string) string { return "(" + strings.Join(units, "|") + ")" }

var (
	termsPattern    = "(" + decimalPattern + " ?" + unitPattern(file.TimeUnits) + " ?)+"
	quantityPattern = decimalPattern + "([eE][-+]?[0-9]{1,2}|" + unitPattern(file.QuantityUnits) + ")"
)

const decimalPattern = `[0-9]+(\.[0-9]+)?`

// definitions returns the schemas of all named types in a scenario.
func (c comments) definitions() map[string]object {
	unit := func(pattern string, types ...string) object {
		return object{"type": append(types, "string"), "minimum": 0, "pattern": "^(" + pattern + ")$"}
	}
	defs := map[string]object{
		"Duration":   unit(decimalPattern+"|"+termsPattern, "number"),
		"Interval":   unit(decimalPattern+"|"+termsPattern+"|optimal", "number"),
		"Moment":     unit(decimalPattern+"|"+termsPattern+"|[0-9]{4}-[0-9]{2}-[0-9]{2}([T ][0-9:]+)?", "number"),
		"Milli":      unit(quantityPattern, "number"),
		"Amount":     unit(quantityPattern, "integer"),
		"Bytes":      unit(quantityPattern, "integer"),
		"Share":      unit("[0-9]+%?", "integer"),
		"NeverReady": unit("[0-9]+|true|false", "integer", "boolean"),
		"String":     {"type": []string{"string", "number", "boolean"}}, // scalars are taken literally
	}
	for _, t := range structsUnder(reflect.TypeFor[file.File](), nil) {
		defs[t.Name()] = c.structSchema(t)
	}
	delete(defs, "Pods") // only used inline

	// Other modules can register policies, so only the parameters of known names are checked.
	var known []object
	for _, d := range policies.All() {
		var params []string
		values := object{}
		for _, p := range d.Params {
			params = append(params, p.Name)
			values[p.Name] = ref(packedDefinitions[p.Packing.Form])
		}
		rules := onlyKeys[file.Policy](params...)
		rules["properties"] = values
		named := object{"properties": object{"name": object{"const": d.Name}}}
		known = append(known, object{"if": named, "then": rules})
	}
	defs["Policy"]["allOf"] = known
	long := defs["Policy"]["anyOf"].([]any)[1].(object)
	long["additionalProperties"] = object{"description": long["additionalProperties"].(object)["description"]}
	maps.Copy(defs, packedSchemas())
	return defs
}

// packedDefinitions names the schema of each form of a policy parameter.
var packedDefinitions = map[clauses.Form]string{
	clauses.Single: "String", clauses.Names: "Names", clauses.Pairs: "Pairs", clauses.SpacedPairs: "Pairs",
	clauses.Queues: "Entries", clauses.QueueTree: "Entries", clauses.Tiers: "Tiers",
}

// packedSchemas checks the structure of packed parameters. Their keys are left to each policy.
func packedSchemas() map[string]object {
	anyOf := func(options ...object) object { return object{"anyOf": options} }
	list := func(item object) object { return object{"type": "array", "items": item} }
	mapping := func(value object) object { return object{"type": "object", "additionalProperties": value} }
	entryList := list(anyOf(ref("String"), object{"type": "object", "required": []string{"name"}}))
	entryMap := mapping(object{"type": []string{"object", "null"}})
	tier := object{"type": "object", "required": []string{"plugins"}, "additionalProperties": false,
		"properties": object{"plugins": anyOf(entryList, entryMap)}}
	return map[string]object{
		"Names":   anyOf(ref("String"), list(ref("String"))),
		"Pairs":   anyOf(ref("String"), mapping(ref("String"))),
		"Entries": anyOf(ref("String"), entryList, entryMap),
		"Tiers":   anyOf(ref("String"), list(anyOf(tier, entryList))),
	}
}

func (c comments) structSchema(t reflect.Type) object {
	s, properties := file.SchemaOf(t), object{}
	out := object{"type": "object", "description": c[t.Name()], "properties": properties, "additionalProperties": false}
	var required []string
	var aliases []object
	for _, f := range s.Fields {
		properties[f.Name] = fieldSchema(f.Type, &f, c.field(t, &f))
		if f.Alias != "" {
			properties[f.Alias] = properties[f.Name]
		}
		switch {
		case f.Alias != "" && f.Required:
			aliases = append(aliases, object{"oneOf": exactlyOne(f.Name, f.Alias)})
		case f.Alias != "":
			aliases = append(aliases, object{"not": requires(f.Name, f.Alias)})
		case f.Required:
			required = append(required, f.Name)
		}
	}
	if required != nil {
		out["required"] = required
	}
	if aliases != nil {
		out["allOf"] = aliases
	}
	if s.Rest != nil {
		out["additionalProperties"] = fieldSchema(s.Rest.Type.Elem(), s.Rest, c.field(t, s.Rest))
	}
	if s.Short != nil {
		return object{"anyOf": []any{properties[s.Short.Name], out}}
	}
	return out
}

func fieldSchema(t reflect.Type, f *file.Field, doc fieldDoc) object {
	out := typeSchema(t)
	if doc.enum != nil {
		out = object{"enum": withNumbers(doc.enum)}
	}
	if f.Name == "kueue" && t.Kind() == reflect.String {
		minors := strings.ReplaceAll(strings.Join(kueueversion.Minors(), "|"), ".", `\.`)
		out = object{"anyOf": []any{object{"enum": withNumbers(kueueversion.Minors())},
			object{"type": "string", "pattern": `^v?(` + minors + `)(\.[0-9]{1,4})?$`}}}
	}
	if f.Signed || f.Positive {
		delete(out, "minimum")
	}
	if f.Positive {
		out["exclusiveMinimum"] = 0
	}
	if f.IsRatio {
		out = object{"anyOf": []any{out, object{"type": "string", "pattern": `^[0-9.]+:1$`}}}
	}
	if f.IsRemovable {
		out = object{"anyOf": []any{out, object{"type": "null"}}}
	}
	if doc.defaultValue != "" {
		doc.meaning = joinParts(doc.meaning, "default: "+doc.defaultValue)
	}
	if doc.meaning != "" {
		out["description"] = doc.meaning
	}
	return out
}

// withNumbers adds to some values those that need no quotes, as in kueue: 0.19.
func withNumbers(texts []string) (values []any) {
	for _, v := range texts {
		if values = append(values, v); file.IsDecimal(v) {
			values = append(values, json.Number(v))
		}
	}
	return values
}

func typeSchema(t reflect.Type) object {
	switch t = decode.Indirect(t); {
	case t == reflect.TypeFor[file.Value](), t == reflect.TypeFor[file.Excerpt]():
		return object{}
	case t == reflect.TypeFor[notice.Facts]():
		return object{"type": "array", "items": ref("Fact")}
	case t == reflect.TypeFor[notice.FactCode]():
		return object{"enum": notice.FactCodes()}
	case t.PkgPath() != "":
		return ref(t.Name())
	case t.Kind() == reflect.Slice:
		return object{"type": "array", "items": typeSchema(t.Elem())}
	case t.Kind() == reflect.Map:
		return object{"type": "object", "additionalProperties": typeSchema(t.Elem())}
	case t.Kind() == reflect.String:
		return ref("String")
	case t.Kind() == reflect.Bool:
		return object{"type": "boolean"}
	}
	return object{"type": typeName(t), "minimum": 0}
}

func rootSchema(title string, root object, defs map[string]object) object {
	root["$schema"] = "https://json-schema.org/draft/2020-12/schema"
	root["title"], root["$defs"] = title, defs
	return root
}

// scenarioSchema adds cross-field rules. The scenario of a study is exempt from them, because its
// matrix can supply fields.
func (c comments) scenarioSchema() object {
	defs := c.definitions()
	defs["Workload"]["anyOf"] = exactlyOne("trace", "jobs", "synthetic")
	var counts []string
	for _, level := range clusters.SyntheticLevels {
		counts = append(counts, clusters.Plural(level))
	}
	maps.Copy(defs["Cluster"], object{
		"oneOf": exactlyOne("synthetic", "nodes", "from"),
		"if":    requires("levels"),
		"else": object{"properties": object{
			"synthetic": onlyKeys[file.Synthetic](counts...),
			"nodes":     object{"items": onlyKeys[file.Node](slices.Clone(clusters.StandardLevels[:len(clusters.StandardLevels)-1])...)},
		}},
	})
	root := defs["File"]
	delete(defs, "File")
	return rootSchema("gangplan scenario", root, defs)
}

func (c comments) studySchema() object {
	defs, root := c.definitions(), c.structSchema(reflect.TypeFor[matrix.Study]())
	defs["File"]["required"] = []string{"cluster", "workload"}
	paths := "^(" + shortNamesPattern() + "|" + pathPattern(reflect.TypeFor[file.File]()) + ")$"
	group := object{"type": "object", "propertyNames": object{"pattern": paths}}
	for name, rules := range map[string]object{
		"scenario": {"anyOf": []object{{"type": "string"}, ref("File")}},
		"exclude":  {"items": object{"type": "object", "minProperties": 1}},
		"matrix": {
			"type": "object", "minProperties": 1, "patternProperties": object{paths: true},
			"additionalProperties": object{"type": "object", "additionalProperties": group},
		},
	} {
		maps.Copy(root["properties"].(object)[name].(object), rules)
	}
	return rootSchema("gangplan study", root, defs)
}

func shortNamesPattern() string {
	var words []string
	for _, short := range file.ShortNames {
		word, _, takesName := strings.Cut(short.Name, ".")
		if takesName {
			word += `\..+`
		}
		words = append(words, word)
		if short.Alias != "" {
			words = append(words, short.Alias)
		}
	}
	return strings.Join(words, "|")
}

// pathPattern matches the override paths into a struct, up to the first bracket or free-form key.
func pathPattern(t reflect.Type) string {
	if t.Kind() != reflect.Struct || file.SchemaOf(t).Rest != nil {
		return ".+"
	}
	var options []string
	for _, f := range file.SchemaOf(t).Fields {
		option := f.Name
		if f.Alias != "" {
			option = "(" + f.Name + "|" + regexp.QuoteMeta(f.Alias) + ")"
		}
		switch inner := decode.Indirect(f.Type); decode.KindFor(inner) {
		case yaml.SequenceNode:
			option += `(\[.+)?`
		case yaml.MappingNode:
			option += `(\[.+|\.(` + pathPattern(inner) + "))?"
		}
		options = append(options, option)
	}
	return strings.Join(options, "|")
}

// newValidator returns a function that checks YAML against the committed schema of its kind.
func newValidator(t *testing.T) func(text string) error {
	compiler := jsonschema.NewCompiler()
	scenario := compiler.MustCompile(referenceDir + "scenario.schema.json")
	study := compiler.MustCompile(referenceDir + "study.schema.json")
	return func(text string) error {
		var doc object
		if err := yaml.Unmarshal([]byte(text), &doc); err != nil {
			t.Fatal(err)
		}
		if doc["kind"] == matrix.StudyKind {
			return study.Validate(doc)
		}
		return scenario.Validate(doc)
	}
}

func TestSchemasAcceptShippedFiles(t *testing.T) {
	validate, count := newValidator(t), map[string]int{}
	header := regexp.MustCompile(`(?m)^\W*kind"?: "?(Scenario|Study)\b`)
	for _, dir := range []string{"../../testdata", "../../cmd", "../../internal"} {
		err := filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || filepath.Ext(name) != ".yaml" || filepath.Base(name) == "examples.yaml" {
				return err
			}
			text := readText(t, name)
			if m := header.FindStringSubmatch(text); m != nil {
				count[m[1]]++
				if err := validate(text); err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if count[file.Kind] < 30 || count[matrix.StudyKind] < 4 {
		t.Errorf("too few files: %v", count)
	}
}

// Each case is valid. With one substitution, both the schema and the loader must reject it.
func TestSchemasRejectTypos(t *testing.T) {
	const study = "apiVersion: gangplan/v1\nkind: Study\n" +
		"scenario: {cluster: {nodes: [{name: a, gpus: 8}]}, workload: {trace: jobs.csv}}\n"
	validate := newValidator(t)
	for _, c := range []struct{ text, old, typo string }{
		{"until: 1d", "until", "untill"},
		{"horizon: 1h30m", "30m", "30mn"},
		{"horizon: 1d\nseed: 2", "seed", "until"},
		{"seed: 2", "2", "-2"},
		{"name: 7", "7", ""},
		{"kueue: 0.17", "17", "71"},
		{"fabric: h100-ndr", "ndr", "nrd"},
		{"timing: {bind: &d 1s, flush: *d}", "flush", "flash"},
		{"queues: [{name: q, quota: {nvidia.com/gpu: 8, memory: 1Ti}}]", "Ti", "TB"},
		{"queues: [{name: q, strategy: StrictFIFO}]", "FIFO", "Fifo"},
		{"policies: [per-pod, {name: gang, strategy: StrictFIFO}]", "strategy", "stratgy"},
		{"policies: [{name: volcano, tiers: [{plugins: [gang]}]}]", "plugins", "plugin"},
		{"policies: [{name: volcano, queues: [{name: default, weight: 2}]}]", "name: default", "nam: default"},
		{"policies: [{name: yunikorn, weights: {gpu: 2}}]", "weights", "timeout"},
		{"cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8, model: h100}}", "racks", "rakcs"},
		{"cluster: {nodes: [{name: a, gpus: 8, rack: r}]}", "rack", "rakc"},
		{"cluster: {levels: [row, host], nodes: [{name: a, gpus: 8, row: r}]}", "gpus", "gpu"},
		{"workload: {jobs: [{id: a, duration: 1, gpus: 1, podAffinity: [{topologyKey: rack}]}]}", "topologyKey: rack", ""},
		{study + "matrix: {seed: 1..2}", "matrix", "matrx"},
		{study + "matrix: {seed: 1..2}", "trace", "trase"},
		{study + "matrix: {waitForPodsReady.timeout: [1m]}", "timeout", "timout"},
		{study + "matrix: {size: {big: {scale.cluster: 2}}}", "scale", "scael"},
		{study + "matrix: {seed: 1}\nkeep: summary", "summary", "sumary"},
	} {
		good, bad := c.text, strings.Replace(c.text, c.old, c.typo, 1)
		if !strings.HasPrefix(good, study) {
			good, bad = withHeader(good), withHeader(bad)
		}
		if err := errors.Join(validate(good), loadText(good)); err != nil {
			t.Errorf("%s: %v", c.text, err)
		}
		if schema, loader := validate(bad), loadText(bad); schema == nil || loader == nil {
			t.Errorf("%s\nschema: %v\nloader: %v", bad, schema, loader)
		}
	}
}
