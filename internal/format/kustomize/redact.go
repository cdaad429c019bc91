package kustomize

import (
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"gopkg.in/yaml.v3"
)

// Redacted begins the comment in a text from which a part was left out. Writing such a text back would lose that part.
const Redacted = "# left out by gangplan:"

// leftOut stands for a value that may be a credential.
const leftOut = "..."

// sections say what stays of the top-level entries of a configuration. Any other keeps only its keys.
type sections struct {
	whole  []string // these have no field for a credential
	sifted []string // these keep their settings, as Setting decides
	// hasExamples says that the comments stay, because the released file has its harmless defaults in them.
	hasExamples bool
}

// keptSections has the configurations by their kind, or else by their usual file name.
var keptSections = map[string]sections{
	"volcano-scheduler.conf": {sifted: strings.Fields("actions tiers configurations")},
	"queues.yaml":            {whole: strings.Fields("partitions checksum"), hasExamples: true},
	"KubeSchedulerConfiguration": {
		whole: strings.Fields("apiVersion kind leaderElection clientConnection"),
		sifted: strings.Fields(`metadata profiles extenders parallelism percentageOfNodesToScore podInitialBackoffSeconds
			podMaxBackoffSeconds enableProfiling enableContentionProfiling delayCacheUntilActive`),
	},
	"Configuration": {
		whole: strings.Fields(`apiVersion kind namespace waitForPodsReady fairSharing admissionFairSharing featureGates resources
			integrations objectRetentionPolicies clientConnection controller webhook leaderElection metrics health
			pprofBindAddress tls internalCertManagement queueVisibility visibilityServer syncPeriod cacheNamespace
			gracefulShutDown manageJobsWithoutQueueName managedJobsNamespaceSelector`),
		sifted:      strings.Fields("metadata multiKueue"),
		hasExamples: true,
	},
}

var (
	// plainValue matches a switch, a number, a duration or nothing.
	plainValue = regexp.MustCompile(`^(?i:true|false|yes|no|on|off|null|~|-?\d+(\.\d+)?|(\d+(\.\d+)?(ms|[hms]))*)$`)
	// wordKey matches the keys whose values are names of plugins, resources or strategies.
	wordKey = regexp.MustCompile(`^(actions|name|apiVersion|kind|type|schedulerName|ignoredResources|ignoredResourceGroups|` +
		`defaultingType|topologyKey|whenUnsatisfiable|origin|dispatcherName|deviceshare\.SchedulePolicy|(hypernode\.)?binpack\.resources)$`)
	// prose matches comments without the signs of a setting that was turned off.
	prose = regexp.MustCompile(`^[\pL\d\s#.,;'()-]*$`)
)

// Setting returns the value of a plugin's argument, or a mark in its place if it may be a credential.
func Setting(key, value string) string {
	if plainValue.MatchString(value) || wordKey.MatchString(key) {
		return text.WithoutURLs(value)
	}
	return leftOut
}

// Redact returns a configuration with only the values that are known to be no credentials. holds is a key of
// keptSections. A text that has no others stays as it is, and any other begins with Redacted.
func Redact(holds, configuration string) string {
	r := redaction{sections: keptSections[holds]}
	var documents []string
	for d := yaml.NewDecoder(strings.NewReader(configuration)); ; {
		var document yaml.Node
		err := d.Decode(&document)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return Redacted + " a text that is no YAML\n[\n" // as invalid, so that an import still reports it
		}
		r.walk(&document, "", "")
		documents = append(documents, Node{&document}.String())
	}
	if documents != nil && !r.hasChanged {
		return configuration
	}
	return Redacted + " what may be a credential\n" + strings.Join(documents, "---\n")
}

type redaction struct {
	sections
	hasChanged bool
}

// walk redacts a node that stands under a key, somewhere in a section.
func (r *redaction) walk(n *yaml.Node, section, key string) {
	r.comments(n)
	switch n.Kind {
	case yaml.ScalarNode:
		if r.set(&n.Value, r.value(section, key, n.Value)) {
			n.SetString(n.Value)
		}
	case yaml.MappingNode:
		for entry := range slices.Chunk(n.Content, 2) {
			name, within := entry[0].Value, section
			if within == "" {
				within = name
			}
			r.comments(entry[0])
			r.walk(entry[1], within, name)
		}
	default:
		for _, item := range n.Content {
			r.walk(item, section, key)
		}
	}
}

func (r *redaction) value(section, key, value string) string {
	switch {
	case value == "" || slices.Contains(r.whole, section):
		return text.WithoutURLs(value)
	case slices.Contains(r.sifted, section):
		return Setting(key, value)
	}
	return leftOut
}

func (r *redaction) comments(n *yaml.Node) {
	for _, comment := range []*string{&n.HeadComment, &n.LineComment, &n.FootComment} {
		isKept := r.hasExamples || prose.MatchString(*comment)
		if isKept && !strings.Contains(*comment, Redacted) {
			r.set(comment, text.WithoutURLs(*comment))
		} else {
			r.set(comment, "")
		}
	}
}

// set reports whether it has changed a text.
func (r *redaction) set(text *string, to string) bool {
	isNew := *text != to
	*text = to
	r.hasChanged = r.hasChanged || isNew
	return isNew
}
