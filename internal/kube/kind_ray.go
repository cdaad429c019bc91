package kube

import "cmp"

type rayClusterSpec struct {
	Head struct {
		Template PodTemplate `yaml:"template" need:"yes"`

		_ struct{} `quiet:"headService enableIngress ingressOptions resources labels rayStartParams serviceType replicas"`
	} `yaml:"headGroupSpec" need:"yes"`
	Workers []struct {
		Name     string      `yaml:"groupName" need:"yes"`
		Replicas int32       `yaml:"replicas" min:"0"`
		Min      int32       `yaml:"minReplicas" min:"0"`
		Max      *int32      `yaml:"maxReplicas" min:"0"`
		Hosts    int32       `yaml:"numOfHosts" min:"0"`
		Suspend  bool        `yaml:"suspend"`
		Template PodTemplate `yaml:"template" need:"yes"`

		_ struct{} `quiet:"idleTimeoutSeconds priority resources labels rayStartParams scaleStrategy"`
	} `yaml:"workerGroupSpecs"`
	Autoscaling bool `yaml:"enableInTreeAutoscaling"`
	Autoscaler  struct {
		Resources *Resources `yaml:"resources"`

		_ struct{} `quiet:"*"`
	} `yaml:"autoscalerOptions"`

	_ struct{} `quiet:"upgradeStrategy authOptions suspend managedBy headServiceAnnotations gcsFaultToleranceOptions networkPolicy tlsOptions rayVersion" also:"historyServerOptions"`
}

type rayJobSpec struct {
	Cluster   *rayClusterSpec   `yaml:"rayClusterSpec"`
	Selector  map[string]string `yaml:"clusterSelector"`
	Mode      string            `yaml:"submissionMode" one:"K8sJobMode HTTPMode InteractiveMode SidecarMode"`
	Submitter *PodTemplate      `yaml:"submitterPodTemplate"`
	Deadline  *int64            `yaml:"activeDeadlineSeconds" min:"0"`
	Shutdown  bool              `yaml:"shutdownAfterJobFinishes"`
	TTL       int32             `yaml:"ttlSecondsAfterFinished"`

	_ struct{} `quiet:"backoffLimit metadata submitterConfig managedBy entrypoint runtimeEnv runtimeEnvYAML jobId entrypointResources entrypointNumCpus entrypointNumGpus suspend deletionStrategy" also:"preRunningDeadlineSeconds"`
}

type rayServiceSpec struct {
	Cluster rayClusterSpec `yaml:"rayClusterConfig" need:"yes"`

	_ struct{} `quiet:"rayClusterDeletionDelaySeconds serviceUnhealthySecondThreshold deploymentUnhealthySecondThreshold serveService upgradeStrategy managedBy serveConfig serveConfigV2 excludeHeadPodFromServeSvc suspend"`
}

// The default requests of the containers that KubeRay adds.
var (
	rayAutoscaler = Resources{Requests: Amounts{"cpu": "500m", "memory": "512Mi"}}
	raySubmitter  = Resources{Requests: Amounts{"cpu": "500m", "memory": "200Mi"}}
)

func (p *part) addContainer(r Resources) {
	p.template.Spec.Containers = append(p.template.Spec.Containers, Container{Resources: r})
}

func (m *Manifests) addRayCluster(at Path, s *rayClusterSpec, g *gang) {
	head := part{name: "head", count: 1, template: s.Head.Template, at: at.To("headGroupSpec", "template"),
		labels: map[string]string{"ray.io/node-type": "head", "ray.io/group": "headgroup"}}
	if s.Autoscaling {
		head.addContainer(*cmp.Or(s.Autoscaler.Resources, &rayAutoscaler))
		m.dump.unknown.add("Ray's autoscaler: each cluster keeps its first size")
	}
	g.parts, g.class = []part{head}, g.meta.Labels["ray.io/priority-class-name"]
	g.worksWith = 1
	for i, w := range s.Workers {
		replicas := max(w.Replicas, w.Min)
		if replicas = min(replicas, *cmp.Or(w.Max, &replicas)); !w.Suspend {
			g.worksWith += int64(w.Min) * int64(max(1, w.Hosts))
			g.parts = append(g.parts, part{name: w.Name, count: int64(replicas) * int64(max(1, w.Hosts)),
				template: w.Template, at: at.To("workerGroupSpecs", i, "template"),
				labels: map[string]string{"ray.io/node-type": "worker", "ray.io/group": w.Name}})
		}
	}
}

func readRayCluster(m *Manifests, o *Object) (gang, error) {
	s, g, err := readSpec[rayClusterSpec](m, o)
	g.service = true
	m.addRayCluster(specPath, s, &g)
	return g, err
}

func readRayService(m *Manifests, o *Object) (gang, error) {
	s, g, err := readSpec[rayServiceSpec](m, o)
	g.service = true
	m.addRayCluster(specPath.To("rayClusterConfig"), &s.Cluster, &g)
	return g, err
}

// hasRayJobBegun reports whether Ray has started the entrypoint. Older versions of KubeRay record no time for that.
func hasRayJobBegun(o *Object) bool {
	return o.text("status", "rayJobInfo", "startTime") != "" || o.text("status", "jobStatus") == "RUNNING"
}

// readRayJob adds the submitter, which KubeRay creates once the whole cluster is ready.
func readRayJob(m *Manifests, o *Object) (gang, error) {
	s, g, err := readSpec[rayJobSpec](m, o)
	switch g.deadline = s.Deadline; {
	case err != nil:
		return g, err
	case len(s.Selector) > 0:
		m.warn("ray-cluster-selector", "a RayJob with a clusterSelector runs in an existing RayCluster: only its submitter counts")
	case s.Cluster == nil:
		return g, o.Fail(specPath, "expected rayClusterSpec or clusterSelector")
	default:
		if m.addRayCluster(specPath.To("rayClusterSpec"), s.Cluster, &g); s.Mode == "SidecarMode" {
			g.parts[0].addContainer(raySubmitter)
		}
		if !s.Cluster.Autoscaling && !hasRayJobBegun(o) {
			g.worksWith = 0 // KubeRay submits the job once all workers are ready
		}
		if !s.Shutdown || s.TTL > 0 {
			m.dump.unknown.add("the time for which a finished RayJob keeps its cluster, with a TTL or without " +
				"shutdownAfterJobFinishes: its GPUs are free as soon as it ends")
		}
	}
	if s.Mode == "" || s.Mode == "K8sJobMode" {
		p := part{name: "submitter", count: 1, at: specPath.To("submitterPodTemplate")}
		if p.addContainer(raySubmitter); s.Submitter != nil {
			p.template = *s.Submitter
		}
		p.after(g.names()...)
		p.role.EndsJob = true
		g.parts = append(g.parts, p)
	}
	return g, nil
}
