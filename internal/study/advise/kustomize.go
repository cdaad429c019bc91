package advise

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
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
	made, lacking []*levers.Edit
}

func (a *Answer) commit() *commit {
	c := &commit{}
	if len(a.edits) == 0 || a.advised.Seen() == nil {
		return c
	}
	isPatched := map[string]bool{} // by configuration
	plan, _ := a.kueuePlan()
	if plan != nil {
		plan.PatchObjects(&c.first)
		c.targets = plan.Targets()
		if configMap, text, isEditable := a.advised.ConfigText(levers.KueueConfig); isEditable && configMap.Name != "" && plan.Configuration != nil {
			plan.Configuration.Patch(configMap.Key, text, &c.first, &c.second)
			isPatched[levers.KueueConfig] = true
		}
	}
	for _, holds := range []string{levers.KubeSchedulerConfig, levers.VolcanoConfig, levers.YuniKornConfig} {
		isPatched[holds] = c.rewrite(a.advised, holds, a.editsOf(holds))
	}
	for _, e := range a.edits {
		for _, p := range e.ObjectPatches {
			c.first.Patches = append(c.first.Patches, p)
			c.targets = append(c.targets, p.Target)
		}
		patchesObjects := e.ObjectPatches != nil || e.Patch != nil && plan != nil && e.Configures == ""
		if patchesObjects || isPatched[e.Configures] {
			c.made = append(c.made, e)
		} else {
			c.lacking = append(c.lacking, e)
		}
	}
	return c
}

// rewrite adds the patch of a scheduler's configuration, and reports whether it has all the edits.
func (c *commit) rewrite(s *levers.Setup, holds string, edits []*levers.Edit) bool {
	configMap, text, isEditable := s.ConfigText(holds)
	if edits == nil || configMap == nil || configMap.Name == "" {
		return false
	}
	c.targets = append(c.targets, kustomize.Target{Kind: "ConfigMap", Name: configMap.Name})
	isEditable = isEditable && levers.ApplyRewrites(text, edits)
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
		sentences := e.Text
		for _, r := range e.Risks {
			sentences += " Take care: " + r.Text
			if r.Kind == levers.Irreversible {
				sentences += " Every sync fails if you revert this part."
			}
		}
		for _, risk := range e.UndoRisks {
			sentences += " " + risk
		}
		if e.ChangesJobs {
			sentences += " New jobs must change too, as the advice's other files say."
		}
		if e.Configures == levers.KubeSchedulerConfig {
			sentences += " Then restart kube-scheduler."
		}
		add(sentences)
	}
	if slices.ContainsFunc(c.made, func(e *levers.Edit) bool { return e.Patch != nil }) {
		add("Before you merge, run sh " + levers.KueueFile + " --dry-run, which checks that the changes are still safe.")
	}
	if slices.ContainsFunc(c.made, func(e *levers.Edit) bool { return e.Configures != "" }) {
		add("The patch of a ConfigMap has the whole configuration as the dump showed it, and overrides later edits of your own copy.")
	}
	if !c.second.IsEmpty() {
		add(secondStep)
	}
	for _, e := range c.lacking {
		add("This change has no patch here, so make it as the advice's other files say: " + e.Text)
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
		list = append(list, "It lacks this change, for which the dump has no object to patch: "+e.Text)
	}
	if !c.second.IsEmpty() {
		list = append(list, secondStep)
	}
	return list
}

// OwnerNotes says which tools manage the objects that the advice changes. It needs an answer of Find.
func (a *Answer) OwnerNotes() notice.List {
	c := a.commit()
	if c.targets == nil {
		return nil
	}
	managed := a.advised.ManagedAmong(c.targets)
	var clauses []string
	for _, same := range lists.GroupBy(managed, func(m file.SeenManaged) string { return m.Owner }) {
		names := lists.Map(same, func(m file.SeenManaged) string { return m.Kind + " " + m.Name })
		clauses = append(clauses, same[0].Owner+" owns "+text.Few(names, levers.MostNamesListed))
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
