package kube

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

type trainJobSpec struct {
	Runtime struct {
		Name string `yaml:"name" need:"yes"`
		Kind string `yaml:"kind" one:"ClusterTrainingRuntime TrainingRuntime"`

		_ struct{} `quiet:"apiGroup"`
	} `yaml:"runtimeRef" need:"yes"`
	Trainer struct {
		Nodes     *int32    `yaml:"numNodes" min:"0"`
		Resources Resources `yaml:"resourcesPerNode"`

		_ struct{} `quiet:"image command args env numProcPerNode"`
	} `yaml:"trainer"`
	Deadline    *int64            `yaml:"activeDeadlineSeconds" min:"0"`
	Annotations map[string]string `yaml:"annotations"` // for the JobSet
	Overrides   []struct {
		Targets []struct {
			Name string `yaml:"name"`
		} `yaml:"targetJobs"`
		PodTemplate `yaml:",inline"`
	} `yaml:"podTemplateOverrides"`
	Patches []struct {
		Runtime runtimeSpec `yaml:"trainingRuntimeSpec"`

		_ struct{} `quiet:"manager time"`
	} `yaml:"runtimePatches"`

	_ struct{} `quiet:"initializer labels suspend managedBy" also:"podSpecOverrides"`
}

type runtimeSpec struct {
	ML struct {
		Nodes *int32 `yaml:"numNodes" min:"0"`
		MPI   *struct {
			LauncherAsNode bool `yaml:"runLauncherAsNode"`

			_ struct{} `quiet:"numProcPerNode mpiImplementation sshAuthMountPath"`
		} `yaml:"mpi"`

		_ struct{} `quiet:"torch flux jax xgboost"`
	} `yaml:"mlPolicy"`
	Template struct {
		Metadata Metadata   `yaml:"metadata"`
		Spec     jobSetSpec `yaml:"spec"`
	} `yaml:"template"`
	Group struct {
		Volcano struct {
			Network *networkTopology `yaml:"networkTopology"`
		} `yaml:"volcano"`

		_ struct{} `also:"coscheduling"`
	} `yaml:"podGroupPolicy"`
}

// trainerNode names both the replicated Job and the container that train.
const trainerNode = "node"

// noteOwnedJobSet keeps the JobSet that Trainer has made for a TrainJob. o must be packed.
func (d *Dump) noteOwnedJobSet(o *Object) {
	if o.Kind != "JobSet" {
		return
	}
	for _, key := range ownersOf(o.unpacked()) {
		if strings.HasPrefix(key, "TrainJob/") {
			if d.ownedJobSets == nil {
				d.ownedJobSets = map[string]*Object{}
			}
			d.ownedJobSets[key] = new(*o)
		}
	}
}

// readTrainJob takes the pods from the JobSet if the dump has it. The runtime may have been edited since they ran, and the
// releases of Trainer differ in how they apply it.
func readTrainJob(m *Manifests, o *Object) (gang, error) {
	s, g, err := readSpec[trainJobSpec](m, o)
	if err != nil {
		return g, err
	}
	g.deadline = s.Deadline

	runtime := m.dump.auxiliaryObject(s.runtimeKind(), o.Namespace, s.Runtime.Name)
	jobSet := m.dump.ownedJobSets[o.key()]
	if jobSet != nil {
		err = m.applyJobSet(jobSet.unpacked(), runtime, &g)
	} else {
		err = m.buildPods(runtime, s, &g)
	}

	g.queue = cmp.Or(batchQueueOf(&Metadata{Annotations: s.Annotations}), g.queue)
	for _, p := range s.Patches {
		g.queue = cmp.Or(batchQueueOf(&p.Runtime.Template.Metadata), g.queue)
	}
	return g, err
}

func (s *trainJobSpec) runtimeKind() string { return cmp.Or(s.Runtime.Kind, "ClusterTrainingRuntime") }

// applyJobSet adds the parts of a TrainJob's own JobSet. Only the runtime, which may be nil, has the policy of their PodGroup.
func (m *Manifests) applyJobSet(jobSet, runtime *Object, g *gang) error {
	s, own, err := readSpec[jobSetSpec](m, jobSet)
	if err = cmp.Or(err, m.addReplicatedJobs(jobSet, specPath, s, g)); err != nil {
		return err
	}
	m.dump.noteKueueKeys(&own.meta)
	g.queue = batchQueueOf(&own.meta)
	if runtime == nil {
		return nil
	}

	r, _, err := readSpec[runtimeSpec](m, runtime)
	g.queue = cmp.Or(g.queue, batchQueueOf(&r.Template.Metadata))
	for i := range g.parts {
		g.parts[i].setNetwork(r.Group.Volcano.Network)
	}
	return err
}

// buildPods adds the parts that Trainer would make of a TrainJob and its runtime, which may be nil.
func (m *Manifests) buildPods(runtime *Object, s *trainJobSpec, g *gang) error {
	if runtime != nil {
		return m.applyRuntime(runtime, s, g)
	}
	m.dump.unknown.add(s.runtimeKind() + " " + s.Runtime.Name + ", which is not among the objects: its TrainJobs have only numNodes pods of resourcesPerNode")
	g.parts = []part{{name: trainerNode, count: orOne(s.Trainer.Nodes), at: specPath.To("trainer")}}
	g.parts[0].template.Spec.Containers = []Container{{Name: trainerNode}}
	s.applyPatches(g)
	s.applyResources(&g.parts[0])
	return nil
}

// applyResources gives the container that trains the TrainJob's resourcesPerNode, which override the runtime and its patches.
func (s *trainJobSpec) applyResources(p *part) {
	overlayResources(p.template.Spec.Containers, []Container{{Name: trainerNode, Resources: s.Trainer.Resources}})
}

func (s *trainJobSpec) applyPatches(g *gang) {
	patch := func(name string, t *PodTemplate) {
		if i := slices.Index(g.names(), name); i >= 0 {
			overlay(&g.parts[i].template, t)
		}
	}
	for _, override := range s.Overrides {
		for _, target := range override.Targets {
			patch(target.Name, &override.PodTemplate)
		}
	}
	for _, p := range s.Patches {
		for _, r := range p.Runtime.Template.Spec.Jobs {
			patch(r.Name, &r.Template.Spec.Template)
		}
	}
}

// applyRuntime adds the parts of a runtime's JobSet, with the TrainJob's nodes and resources.
func (m *Manifests) applyRuntime(o *Object, s *trainJobSpec, g *gang) error {
	r, _, err := readSpec[runtimeSpec](m, o)
	if err = cmp.Or(err, m.addReplicatedJobs(o, templatePath.To("spec"), &r.Template.Spec, g)); err != nil {
		return err
	}
	m.dump.noteKueueKeys(&r.Template.Metadata)
	g.queue = batchQueueOf(&r.Template.Metadata)
	s.applyPatches(g)
	nodes, mpi := orOne(cmp.Or(s.Trainer.Nodes, r.ML.Nodes)), r.ML.MPI
	for i := range g.parts {
		p := &g.parts[i]
		p.setNetwork(r.Group.Volcano.Network)
		trains := r.Template.Spec.Jobs[i].Template.Metadata.Labels[trainerGroup+"/trainjob-ancestor-step"] == "trainer"
		switch {
		case mpi != nil && p.name == trainerNode && mpi.LauncherAsNode:
			p.count, p.completions, trains = max(1, nodes-1), 0, true
		case mpi != nil && p.name == trainerNode, mpi == nil && trains:
			p.count, p.completions = nodes, 0
		}
		if trains {
			s.applyResources(p)
		}
	}
	return nil
}

// overlay adds the metadata, placement and resources of one template to another.
func overlay(t, with *PodTemplate) {
	t.Metadata.Labels = lists.Merged(t.Metadata.Labels, with.Metadata.Labels)
	t.Metadata.Annotations = lists.Merged(t.Metadata.Annotations, with.Metadata.Annotations)
	t.Spec.NodeSelector = lists.Merged(t.Spec.NodeSelector, with.Spec.NodeSelector)
	t.Spec.Tolerations = slices.Concat(t.Spec.Tolerations, with.Spec.Tolerations)
	t.Spec.Affinity = cmp.Or(with.Spec.Affinity, t.Spec.Affinity)
	t.Spec.PriorityClassName = cmp.Or(with.Spec.PriorityClassName, t.Spec.PriorityClassName)
	t.Spec.SchedulerName = cmp.Or(with.Spec.SchedulerName, t.Spec.SchedulerName)
	overlayResources(t.Spec.Containers, with.Spec.Containers)
	overlayResources(t.Spec.InitContainers, with.Spec.InitContainers)
}

// overlayResources adds the resources of some containers to those of the same names.
func overlayResources(containers, with []Container) {
	for _, patch := range with {
		if c := lists.Find(containers, func(c *Container) bool { return c.Name == patch.Name }); c != nil {
			c.Resources.Requests = lists.Merged(c.Resources.Requests, patch.Resources.Requests)
			c.Resources.Limits = lists.Merged(c.Resources.Limits, patch.Resources.Limits)
		}
	}
}
