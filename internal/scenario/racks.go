package scenario

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

// Racks describes the uplinks of the level above the host, as they are simulated.
type Racks struct {
	Level            string // its name, such as rack
	Oversubscription float64
	IsGuessed        bool // a command on a log chose the ratio, and the user has not replaced it
	// GuessMatters says that the ratio is a guess, and that some job uses the network. Otherwise no answer tests another ratio.
	GuessMatters bool
	// IsUnfounded says that some job uses the network, and that a guess makes the uplinks slower than those of the fabric's profile.
	// No advice may rest on that guess. It is one of hashed flows, or of a ratio above that of the profile.
	IsUnfounded bool
	// HasGuessedFlows says that a command on a log chose the hashed flows.
	HasGuessedFlows bool
}

// WithoutGuess returns the field and the value that take an unfounded guess out of the scenario.
func (r Racks) WithoutGuess() (field, value string) {
	if r.IsGuessed {
		return r.Field(), "1" // a stated ratio also removes the guessed flows
	}
	return file.FlowsField.String(), "0"
}

// Field returns the path by which --set states the ratio.
func (r Racks) Field() string { return ratioField(r.Level).String() }

func ratioField(level string) decode.Path {
	return decode.At("fabric", "levels", level, "oversubscription")
}

// describeNetwork reads what answers say about the network from the compiled fabric.
func (s *Scenario) describeNetwork() {
	compiled, c := s.Config.Fabric, s.Config.Cluster
	if compiled == nil {
		return
	}

	s.Oversubscription = 1
	for level := range c.HostLevel() {
		if !canBeCrossed(compiled, c, level) {
			continue
		}
		uplink := compiled.Level(level)
		s.Oversubscription = max(s.Oversubscription, uplink.Oversubscription)
		s.Flows = compiled.Profile().Flows

		// With NVLink between hosts, even a non-blocking uplink is the slower way.
		isNonBlocking := uplink == fabric.Level{Oversubscription: 1, Efficiency: 1}
		s.LimitedUplinks = s.LimitedUplinks || !isNonBlocking || s.Flows > 0 || compiled.Joined()
	}

	rack := c.HostLevel() - 1
	if rack >= 0 && canBeCrossed(compiled, c, rack) {
		name := c.Levels[rack]
		s.Racks = Racks{Level: name, Oversubscription: compiled.Level(rack).Oversubscription, IsGuessed: guessesRatio(s.file, name)}
		s.Racks.HasGuessedFlows = s.file.Guesses(file.FlowsField)
		s.Racks.GuessMatters = s.Racks.IsGuessed && usesNetwork(s.Config)
		profile := compiled.Profile()
		hasNarrowGuess := s.Racks.GuessMatters && s.Racks.Oversubscription > ratioOfRacks(&profile, c)
		s.Racks.IsUnfounded = hasNarrowGuess || s.Racks.HasGuessedFlows && usesNetwork(s.Config)
	}
}

// usesNetwork reports whether some job has a training model. No other job sends anything over the fabric.
func usesNetwork(c *sim.Config) bool {
	for job := range c.DistinctTemplates() {
		if job.Model != nil {
			return true
		}
	}
	return false
}

const lackingPods notice.Code = "lacking-pods"

// lackingPodsNotes warns if a cluster has more hosts than one pod of its profile, and yet no uplink is as narrow as those between
// such pods. It says nothing if the user has stated the ratio of the racks.
func (s *Scenario) lackingPodsNotes() notice.List {
	compiled, c := s.Config.Fabric, s.Config.Cluster
	if compiled == nil || s.file.Fabric == nil {
		return nil
	}
	isStated := !s.Racks.IsGuessed && s.file.Fabric.Levels[s.Racks.Level].Oversubscription != 0
	hosts := len(lists.Filter(c.Nodes, func(n topology.Node) bool { return n.Allocatable[topology.GPU] > 0 }))
	pod := compiled.Profile().Tiers[fabric.MaxTiers-1]
	if isStated || hosts <= pod.Hosts || max(1, s.Oversubscription) >= pod.Oversubscription || !usesNetwork(s.Config) {
		return nil
	}
	const fact = "%s has uplinks of %g:1 between pods of %d hosts, which are not simulated, since the %d hosts are not divided into pods"
	return notice.List{notice.Warning(lackingPods, fact, s.file.Fabric.Profile, pod.Oversubscription, pod.Hosts, hosts).
		WithRemedy("; ", "to simulate those, give the cluster a level above its racks")}
}

const idleRatio notice.Code = "idle-ratio"

// idleRatioNotes warns of a stated ratio that limits nothing, because the uplinks of a level below are at least as narrow.
func (s *Scenario) idleRatioNotes() (notes notice.List) {
	compiled, c := s.Config.Fabric, s.Config.Cluster
	if compiled == nil || s.file.Fabric == nil {
		return nil
	}
	share := func(level int32) float64 {
		return compiled.Level(level).Efficiency / compiled.Level(level).Oversubscription
	}

	narrowest := c.HostLevel() - 1
	for level := narrowest - 1; level >= 0; level-- {
		if share(level) < share(narrowest) {
			narrowest = level
			continue
		}

		name := c.Levels[level]
		ratio, below := s.file.Fabric.Levels[name].Oversubscription, compiled.Level(narrowest).Oversubscription
		if ratio > 1 && canBeCrossed(compiled, c, level) && !guessesRatio(s.file, name) {
			const fact = "ratios count from the hosts, so %g:1 at %s adds nothing to %g:1 at %s"
			notes.Add(notice.Warning(idleRatio, fact, ratio, name, below, c.Levels[narrowest]).
				WithRemedy("; ", "if the one comes on top of the other, give %s a ratio of %g", name, ratio*below))
		}
	}
	return notes
}

// canBeCrossed reports whether several domains of a level have GPUs.
func canBeCrossed(compiled *fabric.Fabric, c *topology.Cluster, level int32) bool {
	withGPUs := 0
	first, last := c.DomainsAt(level)
	for domain := first; domain < last; domain++ {
		if compiled.Uplink(domain) > 0 {
			withGPUs++
		}
	}
	return withGPUs > 1
}
