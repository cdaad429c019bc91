package slurm

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// Dump runs Slurm's read-only commands and saves what Read needs.
type Dump struct {
	Since     time.Time // the start of the history
	Anonymize bool
}

// dumpedFile is the output of the first of its commands that succeeds. In a command, SINCE stands for the
// start of the history, and CLUSTER for the condition that selects this cluster in a shared database.
type dumpedFile struct {
	name     string
	commands []string
}

const (
	nodesFile, configFile, topologyFile, logFile = "nodes.txt", "config.txt", "topology.txt", "sacct.txt"

	sacct = "sacct -a -X -D -P -S SINCE -o JobID,JobIDRaw,JobName,User,Account,Partition,QOS,Priority,State,ExitCode,Reason," +
		"Submit,Eligible,Start,End,Elapsed,Suspended,Timelimit,ReqNodes,NNodes,ReqCPUS,ReqMem,ReqTRES,AllocTRES,NodeList," +
		"Constraints,Reservation,Flags"
)

// dumpedFiles begins with the nodes, as slurm.Anonymizer needs. The shares come just before the log, from
// which the import takes them back to its start.
var dumpedFiles = []dumpedFile{
	{nodesFile, []string{"scontrol show nodes"}},
	{configFile, []string{"scontrol show config"}},
	{"partitions.txt", []string{"scontrol -a show partition", "scontrol show partition"}},
	{"reservations.txt", []string{"scontrol show reservation"}},
	{topologyFile, []string{"scontrol show topology"}},
	{"qos.txt", []string{"sacctmgr -P show qos"}},
	{"assoc.txt", []string{"sacctmgr -P show assoc CLUSTER format=Cluster,ID,Account,ParentName,User,Partition,Share,Priority," +
		"GrpJobs,GrpTRES,GrpSubmit,GrpWall,GrpTRESMins,MaxJobs,MaxTRES,MaxTRESPerNode,MaxSubmit,MaxWall,MaxTRESMins,QOS," +
		"DefaultQOS,GrpTRESRunMins"}},
	{"events.txt", []string{"sacctmgr -P show event CLUSTER start=SINCE format=Cluster,NodeName,Start,End,State,Reason"}},
	{"past-reservations.txt", []string{"sacctmgr -P show reservation CLUSTER start=SINCE format=Cluster,Name,ID,Start,End,NodeName,Flags,TRES"}},
	{"sshare.txt", []string{"sshare -a -l -P"}},
	{logFile, []string{sacct + ",SubmitLine", sacct}}, // Slurm before 21.08 has no SubmitLine
}

var (
	clusterName = regexp.MustCompile(`(?m)^ClusterName\s*= *([\w.-]+)\s*$`)
	privateData = regexp.MustCompile(`(?m)^PrivateData\s*= *(\S*(?:jobs|usage|users|accounts|events|reservations)\S*)`)
)

// Write saves the files in dir, and returns the name and the outcome of each, and what the user should know. A
// command that fails leaves an empty file. Only the list of nodes is required.
func (d Dump) Write(ctx context.Context, dir string) (rows [][]string, notes []string, err error) {
	var anonymizer *slurm.Anonymizer
	if d.Anonymize {
		anonymizer = &slurm.Anonymizer{}
	}
	var files []staging.File
	var cluster string
	for _, f := range dumpedFiles {
		fill := strings.NewReplacer("SINCE", d.Since.UTC().Format("2006-01-02T15:04:05"), "CLUSTER", cluster)
		data, refusal := f.fetch(ctx, fill)
		switch {
		case ctx.Err() != nil:
			return nil, nil, ctx.Err()
		case f.name == nodesFile && errors.Is(refusal, exec.ErrNotFound):
			return nil, nil, errors.New("scontrol was not found: run this command on a login node of the cluster")
		case f.name == nodesFile && (refusal != nil || !slurm.Describes(data)):
			return nil, nil, fmt.Errorf("%s: %w", f.commands[0], cmp.Or(refusal, errors.New("it lists no nodes")))
		case f.name == topologyFile && !slurm.Describes(data):
			data = nil // a sentence that there is none
		case f.name == configFile:
			if m := clusterName.FindSubmatch(data); m != nil {
				cluster = "cluster=" + string(m[1])
			}
			if m := privateData.FindSubmatch(data); m != nil {
				notes = append(notes, fmt.Sprintf("the site has PrivateData=%s: unless you are an operator, the dump lacks other users' part", m[1]))
			}
		}
		data, dropped, err := clean(f.name, data, anonymizer)
		if err != nil {
			return nil, nil, err
		}
		if dropped > 0 {
			notes = append(notes, droppedRows(f.name, dropped))
		}
		outcome := text.Count(bytes.Count(data, []byte("\n")), "line")
		if refusal != nil {
			outcome = "refused"
			notes = append(notes, fmt.Sprintf("%s is empty: %s", f.name, decode.Printable(refusal.Error())))
		}
		files, rows = append(files, staging.File{Name: f.name, Data: data}), append(rows, []string{f.name, outcome})
	}
	return rows, notes, staging.WriteListed(dir, files)
}

func droppedRows(name string, rows int) string {
	return fmt.Sprintf("%s lacks %s whose columns could not be told apart", name, text.Count(rows, "line"))
}

// fetch returns the error of the last command if none succeeds.
func (f *dumpedFile) fetch(ctx context.Context, fill *strings.Replacer) (data []byte, err error) {
	for _, command := range f.commands {
		data, err = output(ctx, strings.Fields(fill.Replace(command)))
		if err == nil {
			break
		}
	}
	return data, err
}

// formatVariable matches the variables with which a user changes what Slurm's commands print.
var formatVariable = regexp.MustCompile(`^(SACCT_|SCONTROL_|SSHARE_|SLURM_(TIME_FORMAT|JSON|YAML|BITSTR_LEN)=)`)

// output runs a command in UTC, whose times no change of the clocks makes ambiguous.
func output(ctx context.Context, words []string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Env = append(slices.DeleteFunc(os.Environ(), formatVariable.MatchString), "TZ=UTC")
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	stdout, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, err
	}
	data, readErr := io.ReadAll(limits.InputBytes.Reader(stdout))
	_, drainErr := io.Copy(io.Discard, stdout)
	if failed := cmd.Wait(); failed != nil {
		lines := strings.Split(strings.TrimSpace(cmp.Or(stderr.String(), string(data[:min(len(data), 200)]))), "\n")
		return nil, errors.New(cmp.Or(lines[0], words[0]+": "+failed.Error()))
	}
	if err := cmp.Or(readErr, drainErr); err != nil {
		return nil, err
	}
	return data, nil
}

// clean removes the commands of jobs from the log, and with an Anonymizer the names from every file.
func clean(name string, data []byte, a *slurm.Anonymizer) (cleaned []byte, droppedRows int, _ error) {
	switch {
	case len(bytes.TrimSpace(data)) == 0:
		return nil, 0, nil
	case name == logFile:
		src, err := tableread.Open(bytes.NewReader(data), name, limits.InputBytes)
		if err != nil {
			return nil, 0, err
		}
		return slurm.CleanSacct(src, a)
	case a == nil:
		return data, 0, nil
	}
	cleaned, err := a.File(name, data, false)
	if err != nil {
		return nil, 0, err
	}
	return cleaned, 0, nil
}
