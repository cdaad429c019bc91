package kube

import (
	"slices"
	"strings"
)

type replicaSpecs map[string]struct {
	Replicas *int32      `yaml:"replicas" min:"0"`
	Template PodTemplate `yaml:"template" need:"yes"`

	_ struct{} `quiet:"restartPolicy"`
}

// kubeflowSpec covers the training operator's kinds and both versions of MPIJob.
type kubeflowSpec struct {
	PyTorch replicaSpecs `yaml:"pytorchReplicaSpecs"`
	TF      replicaSpecs `yaml:"tfReplicaSpecs"`
	XGBoost replicaSpecs `yaml:"xgbReplicaSpecs"`
	Paddle  replicaSpecs `yaml:"paddleReplicaSpecs"`
	JAX     replicaSpecs `yaml:"jaxReplicaSpecs"`
	MX      replicaSpecs `yaml:"mxReplicaSpecs"`
	MPI     replicaSpecs `yaml:"mpiReplicaSpecs"`

	LauncherPolicy string `yaml:"launcherCreationPolicy" one:"AtStartup WaitForWorkersReady"`
	Elastic        struct {
		MinReplicas int32 `yaml:"minReplicas" min:"0"`

		_ struct{} `quiet:"maxReplicas rdzvBackend rdzvPort rdzvHost rdzvId rdzvConf standalone nProcPerNode maxRestarts" also:"metrics"`
	} `yaml:"elasticPolicy"`
	Run struct {
		CleanPods  string `yaml:"cleanPodPolicy"`
		Deadline   *int64 `yaml:"activeDeadlineSeconds" min:"0"`
		Scheduling struct {
			MinAvailable  int32  `yaml:"minAvailable" min:"0"`
			Queue         string `yaml:"queue"`
			PriorityClass string `yaml:"priorityClass"`

			_ struct{} `also:"minResources scheduleTimeoutSeconds"`
		} `yaml:"schedulingPolicy"`

		_ struct{} `quiet:"ttlSecondsAfterFinished backoffLimit suspend managedBy"`
	} `yaml:"runPolicy"`

	_ struct{} `quiet:"slotsPerWorker runLauncherAsWorker sshAuthMountPath mpiImplementation mainContainer cleanPodPolicy nprocPerNode successPolicy enableDynamicWorker jobMode"`
}

// replicaOrder is the order of Kueue's PodSets.
var replicaOrder = strings.Fields("launcher chief master scheduler server ps worker evaluator")

func readKubeflowJob(m *Manifests, o *Object) (gang, error) {
	s, g, err := readSpec[kubeflowSpec](m, o)
	if err != nil {
		return g, err
	}
	prefix := strings.NewReplacer("xgboost", "xgb", "job", "").Replace(strings.ToLower(o.Kind))
	at, specs := specPath.To(prefix+"ReplicaSpecs"), map[string]replicaSpecs{"pytorch": s.PyTorch, "tf": s.TF,
		"xgb": s.XGBoost, "paddle": s.Paddle, "jax": s.JAX, "mx": s.MX, "mpi": s.MPI}[prefix]
	if len(specs) == 0 {
		return g, o.Fail(at, "missing: expected replicas and a template by role, such as Worker")
	}
	for _, key := range sortedKeys(specs) {
		p := part{name: strings.ToLower(key), count: orOne(specs[key].Replicas), template: specs[key].Template,
			at: at.To(key, "template")}
		p.labels = map[string]string{"training.kubeflow.org/replica-type": p.name, "training.kubeflow.org/job-role": p.name}
		switch p.name {
		case "worker":
			p.role.MinReady = s.Elastic.MinReplicas
			if o.Kind == "MPIJob" && specs[key].Replicas == nil { // both its operators default to none
				p.count = 0
				m.warn("mpi-without-workers", "an MPIJob whose Worker has no replicas gets no workers, as from its operator")
			}
		case "launcher":
			p.role.EndsJob = true
			if _, ok := specs["Worker"]; ok && s.LauncherPolicy == "WaitForWorkersReady" {
				p.after("worker")
			}
		}
		g.parts = append(g.parts, p)
	}
	slices.SortStableFunc(g.parts, func(a, b part) int {
		return slices.Index(replicaOrder, a.name) - slices.Index(replicaOrder, b.name)
	})
	if o.Kind == "MPIJob" && s.Run.CleanPods == "None" {
		m.dump.unknown.add("the workers that a finished MPIJob keeps under the cleanPodPolicy None: their GPUs are free as soon as it ends")
	}
	policy := s.Run.Scheduling
	_, hasMaster := s.PyTorch["Master"]
	if hasMaster { // torchrun counts it among its minimum of nodes
		g.worksWith = int64(s.Elastic.MinReplicas)
	}
	launcherIsLate := slices.ContainsFunc(g.parts, func(p part) bool { return p.role.After != nil })
	if launcherIsLate && policy.MinAvailable == 0 {
		m.warn("mpi-min-available", "an MPIJob with WaitForWorkersReady must set schedulingPolicy.minAvailable to its workers under Volcano "+
			"or Coscheduling, as assumed here: the default includes the launcher, so the job would never start")
	}
	g.deadline, g.minMember, g.queue, g.class = s.Run.Deadline, policy.MinAvailable, policy.Queue, policy.PriorityClass
	return g, nil
}
