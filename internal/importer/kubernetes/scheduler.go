package kubernetes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies"
)

// schedulerConfig is a KubeSchedulerConfiguration, with the tags of package kube.
type schedulerConfig struct {
	Percentage int32              `yaml:"percentageOfNodesToScore" min:"0" max:"100"`
	Backoff    int64              `yaml:"podInitialBackoffSeconds"`
	MaxBackoff int64              `yaml:"podMaxBackoffSeconds"`
	Profiles   []schedulerProfile `yaml:"profiles"`

	_ struct{} `also:"extenders" quiet:"apiVersion kind metadata parallelism leaderElection clientConnection enableProfiling enableContentionProfiling delayCacheUntilActive"`
}

type schedulerProfile struct {
	Name       string `yaml:"schedulerName"`
	Percentage *int32 `yaml:"percentageOfNodesToScore" min:"0" max:"100"`
	Plugins    map[string]struct {
		Enabled  []weighted `yaml:"enabled"`
		Disabled []weighted `yaml:"disabled"`
	} `yaml:"plugins"` // by extension point
	PluginConfig []struct {
		Name string `yaml:"name" need:"yes"`
		Args struct {
			Strategy *scoringStrategy `yaml:"scoringStrategy"`
			Ignored  []string         `yaml:"ignoredResources"`

			// Of Coscheduling.
			PermitSeconds *int64 `yaml:"permitWaitingTimeSeconds" min:"0" max:"31536000"`
			RejectPercent *int64 `yaml:"podGroupRejectPercentage" min:"0" max:"100"`

			_ struct{} `quiet:"apiVersion kind bindTimeoutSeconds" also:"resources ignoredResourceGroups podGroupBackoffSeconds"`
		} `yaml:"args"`
	} `yaml:"pluginConfig"`
}

type weighted struct {
	Name   string `yaml:"name" need:"yes" json:"name"`
	Weight int64  `yaml:"weight" min:"0" json:"weight,omitzero"`
}

type scoringStrategy struct {
	Type      string     `yaml:"type" one:"LeastAllocated MostAllocated RequestedToCapacityRatio" json:"type,omitzero"`
	Resources []weighted `yaml:"resources" json:"resources,omitzero"`
	Ratio     struct {
		Shape []struct {
			Utilization int64 `yaml:"utilization" min:"0" max:"100" json:"utilization"`
			Score       int64 `yaml:"score" min:"0" max:"10" json:"score"`
		} `yaml:"shape" json:"shape"`
	} `yaml:"requestedToCapacityRatio" json:"requestedToCapacityRatio,omitzero"`
}

// readScheduler converts the configuration to policy parameters. preempts is false if it disables
// DefaultPreemption.
func (im *importer) readScheduler() (params map[string]string, preempts bool) {
	params = map[string]string{}
	var c schedulerConfig
	if im.dump.Scheduler != nil {
		im.decode(im.dump.Scheduler, &c)
	}
	if cmp.Or(c.Backoff, 1) != 1 || cmp.Or(c.MaxBackoff, 10) != 10 {
		im.notModelled("kube-scheduler's pod backoff: set timing.podBackoff and timing.podBackoffMax")
	}
	p := im.mainProfile(c.Profiles)
	im.recordProfile(p)
	preempts = im.readPlugins(p, params)
	for _, config := range p.PluginConfig {
		if s := config.Args.Strategy; s != nil && config.Name == "NodeResourcesFit" {
			im.readStrategy(s, params)
		} else if s != nil {
			im.notModelled("the scoringStrategy of scheduler plugin %s", config.Name)
		}
		im.resources().QuotaOnly = append(im.resources().QuotaOnly, config.Args.Ignored...)
	}
	perPod, _ := policies.Lookup("per-pod")
	for _, name := range sorted(params) {
		if params[name] == "" {
			delete(params, name)
		} else if err := perPod.Check(name, params[name]); err != nil {
			im.report(im.dump.Scheduler.Fail(kube.At("profiles"), "%v", err))
		}
	}
	if len(params) > 0 {
		params["profile"] = "custom"
	}
	if percentage := *cmp.Or(p.Percentage, &c.Percentage); percentage == 100 {
		params["sampling"] = "off"
	} else if percentage != 0 {
		im.notModelled("percentageOfNodesToScore %d: the default applies", percentage)
	}
	im.readCoscheduling(p, preempts, len(params) > 0)
	return params, preempts
}

const coschedulingPlugin = "Coscheduling"

// readCoscheduling lists the policy coscheduling if a profile enables that plugin.
func (im *importer) readCoscheduling(p *schedulerProfile, preempts, customScores bool) {
	isPlugin := func(w weighted) bool { return w.Name == coschedulingPlugin }
	if !slices.ContainsFunc(slices.Concat(p.Plugins["multiPoint"].Enabled, p.Plugins["permit"].Enabled), isPlugin) {
		return
	}
	params := map[string]string{}
	if !preempts {
		params["preemption"] = "off"
	}
	for _, config := range p.PluginConfig {
		if n := config.Args.PermitSeconds; config.Name == coschedulingPlugin && n != nil && *n > 0 {
			params["permitTimeout"] = fmt.Sprintf("%ds", *n)
		}
		if n := config.Args.RejectPercent; config.Name == coschedulingPlugin && n != nil {
			params["rejectPercentage"] = fmt.Sprint(*n)
		}
	}
	if customScores {
		im.notModelled("the scheduler's scores and sampling under coscheduling: the defaults apply, or set its profile to pack")
	}
	im.file.Policies = append(im.file.Policies, file.Policy{Name: "coscheduling", Params: params})
}

// mainProfile returns the profile default-scheduler, or else the first.
func (im *importer) mainProfile(profiles []schedulerProfile) *schedulerProfile {
	if len(profiles) == 0 {
		return &schedulerProfile{}
	}
	i := slices.IndexFunc(profiles, func(p schedulerProfile) bool { return p.Name == "" || p.Name == "default-scheduler" })
	if i < 0 || len(profiles) > 1 {
		im.assume("all pods use the scheduler profile %q", profiles[max(0, i)].Name)
	}
	return &profiles[max(0, i)]
}

// defaultPlugins are on unless a profile disables them, and have no score that is simulated.
var defaultPlugins = strings.Fields(`SchedulingGates PrioritySort NodeUnschedulable NodeName NodePorts
	VolumeRestrictions NodeVolumeLimits VolumeBinding VolumeZone DynamicResources DefaultPreemption DefaultBinder
	GangScheduling NodeDeclaredFeatures`)

// readPlugins applies multiPoint and then the later extension points, which override it.
func (im *importer) readPlugins(p *schedulerProfile, params map[string]string) (preempts bool) {
	var scorers, changed []string
	for plugin := range plugins.NumPlugins {
		scorers = append(scorers, plugin.String())
	}
	weights, preempts := plugins.DefaultWeights, true
	for _, point := range sorted(p.Plugins) {
		scores, postFilters := point == "multiPoint" || point == "score", point == "multiPoint" || point == "postFilter"
		for i, w := range slices.Concat(p.Plugins[point].Disabled, p.Plugins[point].Enabled) {
			on := i >= len(p.Plugins[point].Disabled)
			for k, name := range scorers {
				if scores && (w.Name == name || w.Name == "*") {
					if weights[k] = 0; on {
						weights[k] = max(1, w.Weight)
					}
				}
			}
			if postFilters && (w.Name == "DefaultPreemption" || w.Name == "*") {
				preempts = on
			}
			im.notePlugin(point, w.Name, on, scorers)
		}
	}
	for k, name := range scorers {
		if weights[k] != plugins.DefaultWeights[k] {
			changed = append(changed, fmt.Sprintf("%s=%d", name, weights[k]))
		}
	}
	params["weights"] = strings.Join(changed, ",")
	return preempts
}

func (im *importer) notePlugin(point, name string, on bool, scorers []string) {
	filters := !slices.Contains([]string{"DefaultPreemption", "ImageLocality", "NodeResourcesBalancedAllocation"}, name)
	switch {
	case name == coschedulingPlugin, point == "queueSort" && !on: // it sorts by priority too
	case on && !slices.Contains(scorers, name) && !slices.Contains(defaultPlugins, name):
		im.notModelled("scheduler plugin %s", name)
	case !on && filters && !slices.Contains([]string{"score", "preScore", "postFilter"}, point):
		im.notModelled("disabling scheduler plugin %s at %s, apart from its score", name, point)
	}
}

func (im *importer) readStrategy(s *scoringStrategy, params map[string]string) {
	var resources, shape []string
	for _, r := range s.Resources {
		if name := map[string]string{im.gpu: "gpu", "cpu": "cpu", "memory": "memory"}[r.Name]; name != "" {
			resources = append(resources, fmt.Sprintf("%s=%d", name, max(1, r.Weight)))
		} else if im.offered(r.Name) {
			im.notModelled("scoring nodes by %s", r.Name)
		}
	}
	for _, p := range s.Ratio.Shape {
		shape = append(shape, fmt.Sprintf("%d=%d", p.Utilization, p.Score))
	}
	params["fit"], params["resources"], params["shape"] = s.Type, strings.Join(resources, ","), strings.Join(shape, ",")
}
