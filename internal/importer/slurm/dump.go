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
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/staging"
)

// Dump runs Slurm's read-only commands and saves what Read needs.
type Dump struct {
	Since     time.Time // the start of the history
	Anonymize bool
}

// dumpedFile is the output of a command, in which SINCE stands for the start of the history, and CLUSTER for
// the condition that selects this cluster in a shared database. SQUEUE stands for the command of the installed version.
type dumpedFile struct{ name, command string }

const nodesFile, queueFile, configFile, topologyFile, logFile = "nodes.txt", "squeue.txt", "config.txt", "topology.txt", "sacct.txt"

// dumpedFiles has all files but the log, which follows them. It begins with the nodes, as slurm.Anonymizer
// needs. The queue follows at once, so that both show the same running jobs.
// The shares come just before the log, from which the import takes them back to its start. Without -a,
// scontrol hides the partitions that are hidden or closed to the user, and their nodes.
var dumpedFiles = []dumpedFile{
	{nodesFile, "scontrol -a show nodes"},
	{queueFile, "SQUEUE"},
	{configFile, "scontrol show config"},
	{"partitions.txt", "scontrol -a show partition"},
	{"reservations.txt", "scontrol show reservation"},
	{topologyFile, "scontrol show topology"},
	{"qos.txt", "sacctmgr -P show qos"},
	{"assoc.txt", "sacctmgr -P show assoc CLUSTER format=Cluster,ID,Account,ParentName,User,Partition,Share,Priority," +
		"GrpJobs,GrpTRES,GrpSubmit,GrpWall,GrpTRESMins,MaxJobs,MaxTRES,MaxTRESPerNode,MaxSubmit,MaxWall,MaxTRESMins,QOS," +
		"DefaultQOS,GrpTRESRunMins"},
	{"events.txt", "sacctmgr -P show event CLUSTER start=SINCE format=Cluster,NodeName,Start,End,State,Reason"},
	{"past-reservations.txt", "sacctmgr -P show reservation CLUSTER start=SINCE format=Cluster,Name,ID,Start,End,NodeName,Flags,TRES"},
	{"sshare.txt", "sshare -a -l -P"},
}

var clusterName = regexp.MustCompile(`(?m)^ClusterName\s*= *([\w.-]+)\s*$`)

// clusterOf returns the name in the output of scontrol show config, or "".
func clusterOf(config []byte) string {
	if m := clusterName.FindSubmatch(config); m != nil {
		return string(m[1])
	}
	return ""
}

// dumping collects the files of one dump.
type dumping struct {
	dir   string
	files []staging.File
	rows  [][]string
	notes []string
}

// Write saves the files in dir, and returns the name and the outcome of each, and what the user should know. A
// command that fails leaves an empty file, unless an earlier dump has filled it: then nothing is written. Only
// the list of nodes is required. The history of an earlier dump stays.
func (d Dump) Write(ctx context.Context, dir string) (rows [][]string, notes []string, err error) {
	var anonymizer *slurm.Anonymizer
	if d.Anonymize {
		anonymizer = &slurm.Anonymizer{}
	}
	earlier, err := d.readEarlier(dir)
	if err != nil {
		return nil, nil, err
	}
	out := &dumping{dir: dir}
	var cluster string
	var config []byte
	version, _ := output(ctx, []string{"squeue", "--version"}) // without it, the fields of every version are asked for
	for _, f := range dumpedFiles {
		fill := strings.NewReplacer("SINCE", formatDate(d.Since), "CLUSTER", cluster, "SQUEUE", slurm.SqueueCommand(string(version)))
		data, refusal := output(ctx, strings.Fields(fill.Replace(f.command)))
		if f.name == queueFile && refusal == nil {
			data, refusal = completeQueue(ctx, data)
		}
		data = []byte(text.WithoutURLs(string(data))) // a health check may put one into a node's Reason or Comment
		switch {
		case ctx.Err() != nil:
			return nil, nil, ctx.Err()
		case f.name == nodesFile && errors.Is(refusal, exec.ErrNotFound):
			return nil, nil, errors.New("scontrol was not found: run this command on a login node of the cluster")
		case f.name == nodesFile && (refusal != nil || !slurm.Describes(data)):
			return nil, nil, fmt.Errorf("scontrol show nodes: %w", cmp.Or(refusal, errors.New("it lists no nodes")))
		case f.name == topologyFile && !slurm.Describes(data), len(bytes.TrimSpace(data)) == 0:
			data = nil // at most a sentence that there is none
		case f.name == configFile:
			config = redactConfig(data)
			data = config
			if err := earlier.checkCluster(config); err != nil {
				return nil, nil, err
			}
			if name := clusterOf(config); name != "" {
				cluster = "cluster=" + name
			}
		case strings.Contains(f.command, "SINCE"):
			data = earlier.completeTable(f.name, data)
		}
		if anonymizer != nil && data != nil {
			anonymous, err := anonymizer.File(f.name, data, false)
			if err != nil {
				return nil, nil, err
			}
			data = anonymous
		}
		if err := out.add(f.name, data, refusal); err != nil {
			return nil, nil, err
		}
	}

	log, refusal := fetchLog(ctx, d.Since, time.Now(), anonymizer)
	if ctx.Err() != nil {
		return nil, nil, ctx.Err()
	}
	var data []byte
	if refusal == nil {
		log.covers.Add(privateHoles(ctx, config, len(log.users))...)
		if err := earlier.completeLog(log); err != nil {
			return nil, nil, err
		}
		data = log.text()
		out.notes = append(out.notes, log.covers.Notes().Strings()...)
	}
	if err := out.add(logFile, data, refusal); err != nil {
		return nil, nil, err
	}
	return out.rows, out.notes, staging.WriteListed(dir, out.files)
}

// completeQueue adds the excluded nodes to the output of squeue. It refuses output that the import could not read, so
// that the other files stay usable.
func completeQueue(ctx context.Context, table []byte) ([]byte, error) {
	excluded, err := output(ctx, strings.Fields(slurm.ExcludedNodesCommand))
	if err != nil {
		return nil, err
	}
	table = slurm.WithExcludedNodes(table, excluded)
	if _, err := slurm.ReadSqueue("the output of squeue", table); err != nil {
		return nil, err
	}
	return table, nil
}

// add takes the output of a command, or the reason why there is none. It fails rather than empty a file,
// since Slurm may have purged what that holds. An earlier queue is the exception: it would not match the new nodes.
func (d *dumping) add(name string, data []byte, refusal error) error {
	outcome := text.Count(bytes.Count(data, []byte("\n")), "line")
	path := filepath.Join(d.dir, name)
	earlier, err := os.Stat(path)
	hadContent := err == nil && earlier.Size() > 0 && name != queueFile
	// Every command but that for the topology prints at least a header or a sentence when it works.
	if refusal == nil && data == nil && hadContent && name != topologyFile {
		refusal = errors.New("its command printed nothing")
	}
	if refusal != nil {
		cause := decode.Printable(refusal.Error())
		if hadContent {
			return fmt.Errorf("%s would become empty, so nothing was written: %s; try again later, or give another folder as --out", path, cause)
		}
		outcome = "refused"
		d.notes = append(d.notes, fmt.Sprintf("%s is empty: %s", name, cause))
	}
	d.files, d.rows = append(d.files, staging.File{Name: name, Data: data}), append(d.rows, []string{name, outcome})
	return nil
}

// formatVariable matches the variables with which a user changes what Slurm's commands print.
var formatVariable = regexp.MustCompile(`^(SACCT_|SCONTROL_|SQUEUE_|SSHARE_|SLURM_(TIME_FORMAT|JSON|YAML|BITSTR_LEN)=)`)

var databaseError = regexp.MustCompile(`(?im)^.*(Too wide of a date range|Problem talking to the database|Connection refused|permission denied).*$`)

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
		return nil, errors.New(cmp.Or(databaseError.FindString(stderr.String()), lines[0], words[0]+": "+failed.Error()))
	}
	if err := cmp.Or(readErr, drainErr); err != nil {
		return nil, err
	}
	// Some versions exit with 0 after an error of the database, having printed only a header.
	complaint := databaseError.FindString(stderr.String())
	if complaint != "" && bytes.Count(data, []byte("\n")) <= 1 {
		return nil, errors.New(complaint)
	}
	return data, nil
}
