package scenario

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
)

const referenceDir = "../../docs/reference/"

// TestReference compares the field reference and the JSON Schemas with the code.
// GANGPLAN_UPDATE=1 rewrites them.
func TestReference(t *testing.T) {
	docs, study := readComments(t), reflect.TypeFor[matrix.Study]()
	page := strings.NewReplacer(
		"{{scenario}}", docs.groupedMarkdown(),
		"{{study}}", docs.markdown(study, structsUnder(study, nil)),
	).Replace(readText(t, "testdata/reference.md.tmpl"))
	for name, want := range map[string]string{
		"scenario.md":          page,
		"scenario.schema.json": encodeJSON(t, docs.scenarioSchema()),
		"study.schema.json":    encodeJSON(t, docs.studySchema()),
	} {
		if os.Getenv("GANGPLAN_UPDATE") != "" {
			if err := os.WriteFile(referenceDir+name, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if readText(t, referenceDir+name) != want {
			t.Errorf("%s is stale: rerun this test with GANGPLAN_UPDATE=1", name)
		}
	}
}

func TestEveryFieldHasAMeaning(t *testing.T) {
	docs := readComments(t)
	for _, typ := range structsUnder(reflect.TypeFor[matrix.Study](), structsUnder(reflect.TypeFor[file.File](), nil)) {
		if _, lacksTable := describedElsewhere[typ]; lacksTable || strings.HasPrefix(typ.Name(), "Seen") {
			continue
		}
		for _, f := range file.SchemaOf(typ).Fields {
			if docs.field(typ, &f).meaning == "" {
				t.Errorf("the comment of the field %s of %s has no meaning", f.Name, typ.Name())
			}
		}
	}
}

// comments maps "Type" and "Type.Field" to their Go comments.
type comments map[string]string

func readComments(t *testing.T) comments {
	names, _ := filepath.Glob("file/*.go")
	names = append(names, "matrix/study.go", "../base/notice/facts.go")
	docs := comments{}
	add := func(key, text string) { docs[key] = strings.Join(strings.Fields(text), " ") }
	for _, name := range names {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		for _, decl := range file.Decls {
			d, ok := decl.(*ast.GenDecl)
			if !ok || d.Tok != token.TYPE {
				continue
			}
			spec := d.Specs[0].(*ast.TypeSpec)
			add(spec.Name.Name, d.Doc.Text())
			for n := range ast.Preorder(spec) {
				if f, ok := n.(*ast.Field); ok && f.Tag != nil && f.Names != nil {
					add(spec.Name.Name+"."+f.Names[0].Name, f.Doc.Text()+f.Comment.Text())
				}
			}
		}
	}
	return docs
}

// enumTables returns the values of the fields that are checked against a table in the code.
func enumTables() map[string][]string {
	return map[string][]string{
		"File.APIVersion":     {file.APIVersion},
		"File.Kind":           {file.Kind},
		"Study.APIVersion":    {file.APIVersion},
		"Study.Kind":          {matrix.StudyKind},
		"Study.Keep":          matrix.Keeps,
		"Fabric.Profile":      append(fabric.Names(), file.CustomProfile),
		"Fabric.Algorithm":    fabric.Algorithms,
		"Models.Mix":          workloads.Mixes(),
		"SyntheticJobs.Mix":   workloads.Mixes(),
		"Model.Name":          workloads.ModelNames(),
		"Trace.Format":        append([]string{"auto"}, traces.Formats()...),
		"Expression.Operator": labels.Operators,
		"Event.Do":            actionNames,
	}
}

// fieldDoc is a parsed field comment; the package comment gives the syntax.
type fieldDoc struct {
	meaning, defaultValue string
	enum                  []string
}

func (c comments) field(t reflect.Type, f *file.Field) fieldDoc {
	name := t.FieldByIndex(f.Index).Name
	if len(f.Index) > 1 {
		t = t.Field(f.Index[0]).Type // an inline struct
	}
	key := t.Name() + "." + name
	doc := fieldDoc{enum: enumTables()[key]}
	for part := range strings.SplitSeq(c[key], "; ") {
		if value, ok := strings.CutPrefix(part, "default: "); ok {
			doc.defaultValue = value
		} else if list, ok := strings.CutPrefix(part, "one of "); !ok {
			doc.meaning = joinParts(doc.meaning, part)
		} else if doc.enum == nil {
			doc.enum = strings.Split(list, ", ")
		}
	}
	if key == "File.Kueue" {
		doc.defaultValue = kueueversion.Default().Name
	}
	if doc.defaultValue == "" && doc.enum != nil && !f.Required {
		doc.defaultValue = doc.enum[0]
	}
	return doc
}

func joinParts(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "; ")
}

// structsUnder appends the struct types of the format that are reachable from t, depth first.
func structsUnder(t reflect.Type, found []reflect.Type) []reflect.Type {
	if t.Kind() == reflect.Map {
		t = t.Elem()
	}
	if t = file.StructUnder(t); t == nil || t == reflect.TypeFor[file.Value]() || slices.Contains(found, t) {
		return found
	}
	found = append(found, t)
	for f := range t.Fields() {
		if f.Tag != "" {
			found = structsUnder(f.Type, found)
		}
	}
	return found
}

const inSchema = "You need not edit its fields, which the [schema](scenario.schema.json) describes."

// describedElsewhere has the sentence that replaces the table of a type.
var describedElsewhere = map[reflect.Type]string{
	reflect.TypeFor[file.Seen]():      inSchema,
	reflect.TypeFor[file.SlurmSeen](): inSchema,
	reflect.TypeFor[file.Match]():     inSchema,
	reflect.TypeFor[file.Timing]():    "The page on [latencies](latencies.md) has each field with its value.",
}

func TestThePageOnLatenciesHasEveryField(t *testing.T) {
	page := readText(t, referenceDir+"latencies.md")
	for _, f := range file.SchemaOf(reflect.TypeFor[file.Timing]()).Fields {
		if !regexp.MustCompile("[`{]" + f.Name + `\b`).MatchString(page) {
			t.Errorf("the page lacks timing.%s", f.Name)
		}
	}
}

const fieldsHeader = "\n|Field|Type|Default|Meaning|\n|---|---|---|---|\n"

// markdown returns a table for each of some types. All but the root get a heading.
func (c comments) markdown(root reflect.Type, types []reflect.Type) string {
	var b strings.Builder
	for _, t := range types {
		isPartOfSeen := strings.HasPrefix(t.Name(), "Seen") && t != reflect.TypeFor[file.Seen]()
		if isPartOfSeen {
			continue
		}
		if t != root {
			fmt.Fprintf(&b, "\n### %s\n\n%s\n", t.Name(), c[t.Name()])
		}
		if sentence, ok := describedElsewhere[t]; ok {
			b.WriteString(sentence + "\n")
			continue
		}
		b.WriteString(fieldsHeader)
		s := file.SchemaOf(t)
		for _, f := range s.Fields {
			if len(f.Index) == 1 {
				b.WriteString(c.row(t, &f))
			} else if f.Index[1] == 0 {
				fmt.Fprintf(&b, "|*inline*|%s||all its fields|\n", typeName(t.Field(f.Index[0]).Type))
			}
		}
		if s.Rest != nil {
			doc := c.field(t, s.Rest)
			fmt.Fprintf(&b, "|*other keys*|%s|%s|%s|\n", typeName(s.Rest.Type.Elem()), doc.defaultValue, doc.meaning)
		}
		if t == reflect.TypeFor[file.WaitForPodsReady]() {
			b.WriteString(versionDefaults())
		}
		if t == reflect.TypeFor[file.Event]() {
			b.WriteString(actionTable())
		}
	}
	return b.String()
}

func (c comments) row(t reflect.Type, f *file.Field) string {
	doc, name, typ := c.field(t, f), "`"+f.Name+"`", typeName(f.Type)
	if f.Alias != "" {
		name += " or `" + f.Alias + "`"
	}
	if short := file.SchemaOf(t).Short; short != nil && short.Name == f.Name {
		doc.meaning = joinParts("*short form*", doc.meaning)
	}
	if doc.enum != nil {
		typ = "`" + strings.Join(doc.enum, "`, `") + "`"
	}
	if f.Required {
		doc.defaultValue = "required"
	}
	return fmt.Sprintf("|%s|%s|%s|%s|\n", name, typ, doc.defaultValue, doc.meaning)
}

func versionDefaults() string {
	table := "\n|`kueue`|`timeout`|`recoveryTimeout`|`blockAdmission`|\n|---|---|---|---|\n"
	for _, v := range kueueversion.All {
		recovery := "off"
		if v.Has(kueueversion.RecoveryTimeout) {
			recovery = "the timeout"
		}
		table += fmt.Sprintf("|%s|%s|%s|%t|\n",
			v.Minor, file.Duration(v.PodsReadyTimeout), recovery, v.Has(kueueversion.BlockAdmission))
	}
	return table
}

// actionDocs gives the target and the effect of each value of an event's do field.
var actionDocs = map[string]struct{ target, effect string }{
	"down":        {"a node", "The node fails with its pods. Controllers see it after `timing.nodeDetect`."},
	"up":          {"a node", "A failed or deleted node returns, empty."},
	"add":         {"a node", "The node joins the cluster. If this is its first event, it is neither capacity nor cost until then. With `for` it leaves again."},
	"delete":      {"a node", "The Node object is deleted. Its pods are removed after `timing.podGC`."},
	"unreachable": {"a node", "The node fails, and its condition says so at once. Its pods appear ready until they are deleted."},
	"cordon":      {"a node", "The node takes no new pods and keeps those it has. Its free GPUs count as `cordoned`."},
	"uncordon":    {"a node", "A cordoned node takes pods again."},
	"retire":      {"a node", "The node is deleted, and is neither capacity nor cost from then on."},
	"maintenance": {"a node, and `for`", "The node goes down with its pods, and the controllers know at once. It is no failure of a node."},
	"reserve":     {"a node, and `tenant` or `queue`", "Only the jobs of that tenant or queue get new pods there. Its free GPUs count as `reserved`."},
	"setQuota":    {"`queue` and `quota`", "The queue has that nominal quota. No job is evicted for it."},
	"deletePod":   {"`job`, with `pod` or `node`", "The pod, or the job's pods on the node, terminate gracefully and are replaced."},
	"failPod":     {"`job`, with `pod` or `node`", "The pod, or the job's pods on the node, exit at once and are replaced."},
	"deleteJob":   {"`job`", "The job ends for good, counts as failed, and frees its quota at once."},
	"deactivate":  {"`job`", "The job is evicted, or leaves its queue, until an `activate`."},
	"activate":    {"`job`", "A job stopped by `deactivate` returns to its queue. One that reached the requeue limit does not."},
}

func actionTable() string {
	table := "\n|`do`|Takes|Effect|\n|---|---|---|\n"
	for _, name := range actionNames {
		table += fmt.Sprintf("|`%s`|%s|%s|\n", name, actionDocs[name].target, actionDocs[name].effect)
	}
	return table
}

func TestEveryActionIsDocumented(t *testing.T) {
	for _, name := range actionNames {
		if actionDocs[name].effect == "" {
			t.Errorf("actionDocs lacks %s", name)
		}
	}
}

var scalarNames = map[string]string{
	"Duration": "duration", "Interval": "duration", "Milli": "quantity", "Bytes": "bytes", "Amount": "quantity", "Share": "share",
	"Moment": "duration or date", "Value": "YAML", "Excerpt": "YAML", "FactCode": "string",
	"string": "string", "bool": "boolean", "float64": "number",
}

func typeName(t reflect.Type) string {
	switch t = decode.Indirect(t); {
	case scalarNames[t.Name()] != "":
		return scalarNames[t.Name()]
	case t.Kind() == reflect.Slice:
		return typeName(t.Elem()) + " list"
	case t.Kind() == reflect.Map:
		return typeName(t.Elem()) + " map"
	case t.Kind() == reflect.Struct:
		return fmt.Sprintf("[%s](#%s)", t.Name(), strings.ToLower(t.Name()))
	}
	return "integer"
}

// Resolve lists the valid values when it rejects one. They must be those of the field's comment.
func TestDocumentedEnumsMatchResolver(t *testing.T) {
	docs, checked := readComments(t), map[string]bool{"File.apiVersion": true, "File.kind": true}
	listed := regexp.MustCompile(`"\?\?\?\?": expected (?:one of |the effect )?(.*)`)
	for _, example := range examples(t) {
		parsed, err := file.Parse("s.yaml", []byte(example))
		if err != nil {
			t.Fatal(err)
		}
		eachString(reflect.ValueOf(parsed), func(owner reflect.Type, f *file.Field, v reflect.Value) {
			key, want, old := owner.Name()+"."+f.Name, docs.field(owner, f).enum, v.String()
			if want == nil || checked[key] {
				return
			}
			checked[key] = true
			v.SetString("????")
			_, err := Resolve(parsed, "testdata/files")
			v.SetString(old)
			m := listed.FindStringSubmatch(fmt.Sprint(err))
			if m == nil || strings.ReplaceAll(m[1], " or ", ", ") != strings.Join(want, ", ") {
				t.Errorf("%s is documented as %v, but Resolve returns: %v", key, want, err)
			}
		})
	}
	if len(checked) < 30 {
		t.Errorf("only %d enums were checked", len(checked))
	}
}

func eachString(v reflect.Value, do func(owner reflect.Type, f *file.Field, v reflect.Value)) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			eachString(v.Index(i), do)
		}
	case reflect.Struct:
		for _, f := range file.SchemaOf(v.Type()).Fields {
			if f.Type.Kind() == reflect.String {
				do(v.Type(), &f, v.FieldByIndex(f.Index))
			}
			eachString(v.FieldByIndex(f.Index), do)
		}
	}
}

func TestEveryShortNameIsDocumented(t *testing.T) {
	page := readText(t, "../../docs/guides/sweep.md")
	for _, short := range file.ShortNames {
		name, _, _ := strings.Cut(short.Name, ".")
		if !strings.Contains(page, "`"+name+"=") && !strings.Contains(page, "`"+name+".") {
			t.Errorf("the guide to sweeps lacks the axis %s", short.Name)
		}
	}
}
