package advise

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
)

// The changes of a Kubernetes cluster also come as a Kustomize component, for a site that keeps its manifests in git.
const (
	componentFolder       = "kustomize"
	secondComponentFolder = "kustomize-second"

	componentFile       = componentFolder + "/" + kustomize.File
	newObjectsFile      = componentFolder + "/" + kustomize.ObjectsFile
	secondComponentFile = secondComponentFolder + "/" + kustomize.File
)

// A commit is the advice as it goes into git.
type commit struct {
	first, second kustomize.Component
	targets       []kustomize.Target // the objects that the advice changes, with or without a patch
	made, lacking []*edit
}

// configText returns the ConfigMap of a configuration, or nil, and whether its text can be edited.
func (s *setup) configText(holds string) (configMap *file.SeenConfigMap, text kustomize.Node, isEditable bool) {
	configMap = lists.Find(s.seen().ConfigMaps, func(c *file.SeenConfigMap) bool { return c.Holds == holds })
	if configMap == nil {
		return nil, text, false
	}
	if plain, err := strconv.Unquote(configMap.Text); err == nil {
		text, isEditable = kustomize.Parse(plain)
	}
	return configMap, text, isEditable
}

func (a *Answer) commit() *commit {
	c := &commit{}
	if len(a.edits) == 0 || a.advised.seen() == nil {
		return c
	}
	isPatched := map[string]bool{} // by configuration
	plan, _ := a.kueuePlan()
	if plan != nil {
		plan.PatchObjects(&c.first)
		c.targets = plan.Targets()
		if configMap, text, isEditable := a.advised.configText(kueueConfig); isEditable && configMap.Name != "" && plan.Configuration != nil {
			plan.Configuration.Patch(configMap.Key, text, &c.first, &c.second)
			isPatched[kueueConfig] = true
		}
	}
	for _, holds := range []string{schedulerConfig, volcanoConfig, yunikornConfig} {
		isPatched[holds] = c.rewrite(a.advised, holds, a.editsOf(holds))
	}
	for _, e := range a.edits {
		for _, p := range e.objectPatches {
			c.first.Patches = append(c.first.Patches, p)
			c.targets = append(c.targets, p.Target)
		}
		patchesObjects := e.objectPatches != nil || e.patch != nil && plan != nil && e.configures == ""
		if patchesObjects || isPatched[e.configures] {
			c.made = append(c.made, e)
		} else {
			c.lacking = append(c.lacking, e)
		}
	}
	return c
}

// rewrite adds the patch of a scheduler's configuration, and reports whether it has all the edits.
func (c *commit) rewrite(s *setup, holds string, edits []*edit) bool {
	configMap, text, isEditable := s.configText(holds)
	if edits == nil || configMap == nil || configMap.Name == "" {
		return false
	}
	c.targets = append(c.targets, kustomize.Target{Kind: "ConfigMap", Name: configMap.Name})
	isEditable = isEditable && applyRewrites(text, edits)
	if isEditable {
		c.first.SetText(configMap.Name, configMap.Key, text)
	}
	return isEditable
}

const secondStep = "Kueue would evict the running jobs if the timeout came at once, so " + componentFolder + " sets one of a year. " +
	"Add " + secondComponentFolder + " after it in a later commit, once every admitted Workload has the condition PodsReady."

// componentText returns one of the files of the components, or nil.
func (a *Answer) componentText(name string) []byte {
	c := a.commit()
	first, objects := c.first.Files()
	second, _ := c.second.Files()
	switch {
	case name == componentFile && !c.first.IsEmpty():
		return []byte(c.comments() + first)
	case name == newObjectsFile && objects != "":
		return []byte(objects)
	case name == secondComponentFile && !c.second.IsEmpty():
		return []byte(kueuescript.Comment(secondStep) + second)
	}
	return nil
}

// comments tell a reviewer what the script would have checked or asked.
func (c *commit) comments() string {
	comments := kueuescript.Comment("Copy this folder beside your kustomization.yaml, and list it there under components. " +
		"Kustomize skips a patch whose target it does not find, so read kubectl diff -k.")
	add := func(sentence string) { comments += "#\n" + kueuescript.Comment(sentence) }
	for _, e := range c.made {
		sentences := e.text
		for _, r := range e.risks {
			sentences += " Take care: " + r.Text
			if r.Kind == Irreversible {
				sentences += " Every sync fails if you revert this part."
			}
		}
		for _, risk := range e.undoRisks {
			sentences += " " + risk
		}
		if e.changesJobs {
			sentences += " New jobs must change too, as the advice's other files say."
		}
		if e.configures == schedulerConfig {
			sentences += " Then restart kube-scheduler."
		}
		add(sentences)
	}
	if slices.ContainsFunc(c.made, func(e *edit) bool { return e.patch != nil }) {
		add("Before you merge, run sh " + kueueFile + " --dry-run, which checks that the changes are still safe.")
	}
	if slices.ContainsFunc(c.made, func(e *edit) bool { return e.configures != "" }) {
		add("The patch of a ConfigMap has the whole configuration as the dump showed it, and overrides later edits of your own copy.")
	}
	if !c.second.IsEmpty() {
		add(secondStep)
	}
	for _, e := range c.lacking {
		add("This change has no patch here, so make it as the advice's other files say: " + e.text)
	}
	return comments
}

// sentences say what the components hold.
func (c *commit) sentences() (list []string) {
	if c.first.IsEmpty() {
		return nil
	}
	list = append(list, "The folder "+componentFolder+" has the changes as a Kustomize component.")
	for _, e := range c.lacking {
		list = append(list, "It lacks this change, for which the dump has no object to patch: "+e.text)
	}
	if !c.second.IsEmpty() {
		list = append(list, secondStep)
	}
	return list
}

func (s *setup) managedAmong(targets []kustomize.Target) []file.SeenManaged {
	return lists.Filter(s.seen().Managed, func(m file.SeenManaged) bool {
		return slices.ContainsFunc(targets, func(t kustomize.Target) bool { return t.Kind == m.Kind && t.Name == m.Name })
	})
}

// OwnerNotes says which tools manage the objects that the advice changes. It needs an answer of Find.
func (a *Answer) OwnerNotes() notice.List {
	c := a.commit()
	if c.targets == nil {
		return nil
	}
	managed := a.advised.managedAmong(c.targets)
	var clauses []string
	for _, same := range lists.GroupBy(managed, func(m file.SeenManaged) string { return m.Owner }) {
		names := lists.Map(same, func(m file.SeenManaged) string { return m.Kind + " " + m.Name })
		clauses = append(clauses, same[0].Owner+" owns "+text.Few(names, fewNames))
	}
	if clauses == nil {
		return nil
	}
	remedy := "commit the Kustomize patch"
	isPlainHelm := !slices.ContainsFunc(managed, func(m file.SeenManaged) bool { return m.Owner != "Helm" })
	switch whole := a.replacement(); {
	case isPlainHelm && whole.usesHelm():
		remedy = "use the Helm command in " + whole.instructions
	case isPlainHelm:
		remedy = "change the values of its release"
	case c.first.IsEmpty():
		remedy = "change the manifests"
	}
	sentence := text.Sentence(text.List(clauses) + ", so " + remedy + ": a change by hand is reverted, or fails the next upgrade")
	return notice.List{notice.Doubt(managedObjects, "%s", text.OneLine(sentence))}
}
