package kube

const lwsPrefix = "leaderworkerset.sigs.k8s.io/"

type leaderWorkerSetSpec struct {
	Replicas      *int32 `yaml:"replicas" min:"0"`
	StartupPolicy string `yaml:"startupPolicy" one:"LeaderCreated LeaderReady"`
	Group         struct {
		Size   *int32       `yaml:"size" min:"1"`
		Leader *PodTemplate `yaml:"leaderTemplate"`
		Worker PodTemplate  `yaml:"workerTemplate" need:"yes"`

		_ struct{} `quiet:"restartPolicy subGroupPolicy persistentVolumeClaimRetentionPolicy" also:"volumeClaimTemplates"`
	} `yaml:"leaderWorkerTemplate" need:"yes"`

	_ struct{} `quiet:"rolloutStrategy networkConfig"`
}

// readLeaderWorkerSet makes each group a gang of its own, as Kueue does.
func readLeaderWorkerSet(m *Manifests, o *Object) (gang, error) {
	s, g, err := readSpec[leaderWorkerSetSpec](m, o)
	g.service, g.copies = true, new(int32(orOne(s.Replicas)))
	at := specPath.To("leaderWorkerTemplate")
	workers := part{name: "main", count: orOne(s.Group.Size), template: s.Group.Worker, at: at.To("workerTemplate")}
	if s.Group.Leader == nil && s.StartupPolicy != "LeaderReady" {
		g.parts = []part{workers}
		return g, err
	}
	if a := workers.template.Metadata.Annotations; s.Group.Leader == nil && a[required]+a[preferred] != "" {
		a[podSetGroup] = "main" // the request is for the whole group
	}
	leader := workers
	if s.Group.Leader != nil {
		leader.template, leader.at = *s.Group.Leader, at.To("leaderTemplate")
	}
	leader.name, leader.count, leader.labels = "leader", 1, map[string]string{lwsPrefix + "worker-index": "0"}
	if workers.name, workers.count = "worker", workers.count-1; s.StartupPolicy == "LeaderReady" {
		workers.after(leader.name)
	}
	g.parts = []part{leader, workers}
	return g, err
}
