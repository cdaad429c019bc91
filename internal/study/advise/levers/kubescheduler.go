package levers

import (
	"cmp"
	"maps"
	"strconv"

	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/topology"
)

const packingText = "Pack pods onto the fullest nodes, so that whole nodes stay free for large pods."

func (s *Setup) gpuResource() string { return cmp.Or(s.GPUResource, topology.GPU.String()) }

// packingProfile has the name of a scheduler and of the GPU resource as its arguments.
const packingProfile = `profiles:
- schedulerName: %s
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: MostAllocated
        resources:
        - {name: %s, weight: 5}
        - {name: cpu, weight: 1}
        - {name: memory, weight: 1}`

const schedulerHeader = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"

// packWithKubeScheduler changes the strategy of NodeResourcesFit, and no other plugin or weight.
func packWithKubeScheduler(s *Setup) *Edit {
	packing, _ := s.Policy().Declaration.Packed(s.Policy().Params)
	if packing["profile"] != "pack" || s.param("profile") == "pack" {
		return nil
	}
	params := map[string]string{"profile": "pack"}
	if s.param("profile") == "custom" {
		params = map[string]string{"fit": "MostAllocated", "resources": "gpu=5,cpu=1,memory=1"}
	}
	e := &Edit{Text: packingText}
	changed := maps.Collect(maps.All(s.Policy().Params))
	maps.Copy(changed, params)
	e.setParams(s.Policy().Params, changed)

	name, undo := "default-scheduler", "# Put back the scoringStrategy that your file had, or remove it if it had none."
	if seen := s.Seen(); seen != nil && seen.SchedulerName != "" {
		name, undo = seen.SchedulerName, "# Remove the scoringStrategy of NodeResourcesFit."
		if seen.ScoringStrategy != "" {
			undo = "scoringStrategy: " + seen.ScoringStrategy
		}
	}
	gpu := strconv.Quote(s.gpuResource())
	e.write(KubeSchedulerFile, "# This is a part of a configuration. Copy its scoringStrategy into the same profile of yours, keep all\n"+
		"# else, and restart kube-scheduler. Running pods stay where they are.\n"+schedulerHeader+packingProfile, strconv.Quote(name), gpu)
	e.rewriteAt(KubeSchedulerConfig, fitArguments(name), func(args kustomize.Node) {
		args.Set("scoringStrategy", "{type: MostAllocated, resources: [{name: "+gpu+", weight: 5}, {name: cpu, weight: 1}, {name: memory, weight: 1}]}")
	})
	e.writeUndo(KubeSchedulerFile, "%s\n# Then restart kube-scheduler.", undo)
	if s.Policy().Name == "coscheduling" { // the site runs that scheduler itself
		return e
	}

	// A second scheduler needs a name and a lease of its own. With the default ones it would wait for the
	// provider's lease, and replace the provider's scheduler if it ever got it.
	const second = "packing-scheduler"
	e.Caveat = "On managed Kubernetes, packing may need a second scheduler."
	e.AssumesSpread = s.Seen() == nil
	e.write(SecondSchedulerFile, "# This is the whole configuration of a second kube-scheduler, for a cluster whose own cannot be configured.\n"+
		"# Its account must be allowed to create and update the Lease below. Each job must then have\n"+
		"# `schedulerName: %[1]s` in its pod template; the pods of other jobs are not packed.\n"+
		"# If your jobs use Kubernetes' own gang policy, start this scheduler with "+gangGate+".\n"+
		"# Without that flag, it binds the pods of a gang one by one.\n"+schedulerHeader+
		"leaderElection: {leaderElect: true, resourceNamespace: kube-system, resourceName: %[1]s}", second)
	e.write(SecondSchedulerFile, packingProfile, second, gpu)
	e.writeUndo(SecondSchedulerFile, "# Remove schedulerName from the jobs. Stop the scheduler once no job that names it is left, because\n"+
		"# their pods would stay pending.")
	return e
}

// AssumedSpread is the caveat of an Edit with AssumesSpread.
const AssumedSpread = "gangplan assumes that your scheduler spreads pods today, as it does by default."
