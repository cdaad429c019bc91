package upgrade

import (
	"regexp"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// A scenario of v1alpha1 marks what a command has guessed or inferred only by a sentence. This file reads those.

// A fact is an entry of a scenario's facts.
type fact struct{ code, field, value string }

func (f fact) node(at *yaml.Node) *yaml.Node {
	return mappingOf(at, "code", f.code, "field", f.field, "value", f.value)
}

// A phrase is the beginning of the sentence of a fact.
type phrase struct {
	code, text string
	rest       rest
}

// rest says what follows a phrase.
type rest int

const (
	noValue rest = iota
	plainValue
	shellWord
)

// phrases has the more specific ones first.
var phrases = []phrase{
	{"inferred-pod-gpus", "the recorded starts need the smaller nodes too, so jobs that give only a total of GPUs have pods of ", plainValue},
	{"inferred-own-nodes", "each GPU model has its own nodes here, as the queues' names and peaks show: ", plainValue},
	{"inferred-pools", "each job keeps to the pools of nodes that the log's NodeList shows for its class: ", plainValue},
	{"unused-hosts", "no pools of nodes are taken from the log's NodeList: ", plainValue},
	{"inferred-quotas", "the quotas are the peaks at which jobs waited, as with --quotas ", shellWord},
	{"waited-at-quotas", "jobs waited at the peaks of these queues, which are their quotas here: ", plainValue},
	{"completed-quotas", "the other queues have their peaks and share the GPUs that are left, as with --quotas ", shellWord},
	{"inferred-strict-order", "the queues have StrictFIFO here, since the logged jobs started in order", noValue},
	{"inferred-borrowing", "the queues borrow here, since the log's jobs ran above their quotas", noValue},
	{"inferred-packing", "the scheduler packs pods here, since only that matches the recorded waits", noValue},
	{"may-pack", "pods are spread here, which the recorded waits do not confirm", noValue},
	{"inferred-victims", "jobs are preempted about as often as in the log, if the victims are those of ", plainValue},
	{"inferred-beyond-quotas", "preemptible jobs run on idle GPUs and count towards no team's quota, if they are those of ", plainValue},
	{"lacks-preemption", "the site preempts, but the replay does not: ", plainValue},
	{"discards-more", "with Slurm's default order of victims, the replay discards ", plainValue},
	{"inferred-hosts", "the nodes are the hosts in the log's NodeList, without any that ran no job with GPUs: ", plainValue},
	{"few-hosts", "the log has too few jobs to show all hosts and their GPUs", noValue},
	{"peak-quotas", "guessed: the quotas are peaks of recorded use", noValue},
	{"needs-models", "this answer rests on guessed training models", noValue},
	{"assumed-preemptor", "the assumed Slurm does not preempt within a team's quota", noValue},
	{"overfilled-quotas", "an empty start, since guessed earlier jobs would overfill the quotas and take the mean wait from ", plainValue},
	{"overfilled-cluster", "an empty start, since guessed earlier jobs would overfill the cluster and take the mean wait from ", plainValue},
	{"past-events", "the stated events are the site's past", noValue},
	{"past-failures", "the stated failures are the site's past", noValue},
	{"nodes-of-one-moment", "the nodes are those of one moment: ", plainValue},
	{"restored-hardware", "this counts hardware that must first return to service: ", plainValue},
	{"not-modelled", "not modelled: ", plainValue},
	{"not-imported", "not imported: ", plainValue},
	{"guessed-input", "guessed: ", plainValue},
}

var (
	guessedProfile = regexp.MustCompile(`^as generated, fabric ([\w.-]+)($|;| with )`)
	guessedUplinks = regexp.MustCompile(` with \S+ uplinks at ([\d.]+):1 \((fabric\.levels\S+\.oversubscription)\)`)
	guessedDomains = regexp.MustCompile(`NVLink domains have (\d+) hosts \((cluster\.synthetic\.nvlinkHosts)\)`)
	guessedModels  = regexp.MustCompile(`^(as generated, )?jobs of several GPUs train language models that suit their size \(workload\.models: llm\)$`)
	unlisted       = regexp.MustCompile(`^(\S+), which the dump was not allowed to list`)
)

// factsOf returns the facts that a sentence states, or nil if it is only a remark.
func factsOf(sentence string) []fact {
	for _, p := range phrases {
		value, begins := strings.CutPrefix(sentence, p.text)
		switch {
		case !begins:
		case p.rest == noValue:
			return []fact{{code: p.code}}
		case p.rest == shellWord:
			return []fact{{code: p.code, value: text.FromShellWord(value)}}
		default:
			return []fact{{code: p.code, value: value}}
		}
	}
	return guessesIn(sentence)
}

func guessesIn(sentence string) (facts []fact) {
	if found := guessedProfile.FindStringSubmatch(sentence); found != nil {
		facts = append(facts, fact{"guessed", "fabric.profile", found[1]})
	}
	if found := guessedUplinks.FindStringSubmatch(sentence); found != nil {
		code := "guessed"
		if strings.HasPrefix(sentence, "several racks come") {
			code = "added-racks"
		}
		facts = append(facts, fact{code, found[2], found[1]})
	}
	if found := guessedDomains.FindStringSubmatch(sentence); found != nil {
		facts = append(facts, fact{"guessed", found[2], found[1]})
	}
	if guessedModels.MatchString(sentence) {
		facts = append(facts, fact{"guessed", "workload.models.mix", "llm"})
	}
	return facts
}

// holeOf returns the kind and the detail of the hole in a log that a sentence states. The kind is "" for any other sentence.
func holeOf(sentence string) (lacks, detail string) {
	detail, isNotModelled := strings.CutPrefix(sentence, "not modelled: ")
	switch {
	case strings.HasPrefix(sentence, "guessed: there is no output of sacct"):
		return "log", "the jobs, since there is no output of sacct"
	case isNotModelled && strings.HasPrefix(detail, "the jobs of other users, which PrivateData=jobs hides"):
		return "other-users", detail
	}
	return "", ""
}

// madeUpJobs had a sweep draw three seeds. A study names its seeds, and a new cluster gets them by its demand.
const madeUpJobs = "as generated, the jobs are made up"

// oneQueue is dropped, since it would become false when a command adds queues.
const oneQueue = "one queue for all jobs, without quotas for tenants"

// typeSentences moves what a command acts on from a scenario's sentences to its fields.
func typeSentences(root *yaml.Node) {
	for _, entry := range decode.Items(decode.Child(root, "notModelled")) {
		if found := unlisted.FindStringSubmatch(decode.Resolve(entry).Value); found != nil {
			appendTo(root, "facts", fact{code: "unlisted", value: found[1]}.node(entry))
		}
	}

	sentences := decode.Child(root, "assumed")
	if sentences == nil || sentences.Kind != yaml.SequenceNode || len(sentences.Content) == 0 {
		return
	}
	var remarks []*yaml.Node
	for _, entry := range sentences.Content {
		sentence := decode.Resolve(entry).Value
		lacks, detail := holeOf(sentence)
		workload, facts := mappingAt(root, "workload"), factsOf(sentence)
		switch {
		case lacks != "" && workload != nil:
			appendTo(workload, "holes", mappingOf(entry, "lacks", lacks, "detail", detail))
		case facts != nil:
			for _, f := range facts {
				appendTo(root, "facts", f.node(entry))
			}
		case strings.HasPrefix(sentence, oneQueue):
		case strings.HasPrefix(sentence, madeUpJobs):
			remarks = append(remarks, scalar(entry, madeUpJobs))
		default:
			remarks = append(remarks, entry)
		}
	}

	sentences.Content = remarks
	if remarks == nil {
		take(root, "assumed")
	}
}
