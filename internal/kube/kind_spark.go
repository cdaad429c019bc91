package kube

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
)

type sparkSpec struct {
	Type           string            `yaml:"type" one:"Java Scala Python R"`
	Conf           map[string]string `yaml:"sparkConf"`
	OverheadFactor string            `yaml:"memoryOverheadFactor"`
	NodeSelector   map[string]string `yaml:"nodeSelector" keys:"key" is:"value"`
	Driver         sparkPod          `yaml:"driver"`
	Executor       sparkPod          `yaml:"executor"`
	Dynamic        struct {
		Enabled bool   `yaml:"enabled"`
		Initial string `yaml:"initialExecutors"`
		Min     string `yaml:"minExecutors"`
		Max     string `yaml:"maxExecutors"`

		_ struct{} `quiet:"shuffleTrackingEnabled shuffleTrackingTimeout"`
	} `yaml:"dynamicAllocation"`
	Scheduler string `yaml:"batchScheduler"`
	Batch     struct {
		Queue         string `yaml:"queue"`
		PriorityClass string `yaml:"priorityClassName"`

		_ struct{} `also:"resources"`
	} `yaml:"batchSchedulerOptions"`

	_ struct{} `quiet:"suspend sparkVersion mode proxyUser image imagePullPolicy imagePullSecrets mainClass mainApplicationFile arguments hadoopConf sparkConfigMap hadoopConfigMap volumes deps restartPolicy failureRetries retryInterval pythonVersion monitoring timeToLiveSeconds sparkUIOptions driverIngressOptions" also:"driverPodDisruptionBudget"`
}

// sparkPod has the placement fields of a PodSpec at its own level. Numbers are text, like the
// entries of sparkConf that they override.
type sparkPod struct {
	PodSpec     `yaml:",inline"`
	Template    PodTemplate       `yaml:"template"`
	Labels      map[string]string `yaml:"labels" keys:"key" is:"value"`
	Annotations map[string]string `yaml:"annotations"`
	Sidecars    []Container       `yaml:"sidecars"`

	Instances      string `yaml:"instances"`
	Cores          string `yaml:"cores" is:"amount"`
	CoreRequest    string `yaml:"coreRequest" is:"amount"`
	CoreLimit      string `yaml:"coreLimit" is:"amount"`
	Memory         string `yaml:"memory"`
	MemoryOverhead string `yaml:"memoryOverhead"`
	GPU            struct {
		Name     string `yaml:"name" need:"yes" is:"key"`
		Quantity string `yaml:"quantity" need:"yes" is:"amount"`
	} `yaml:"gpu"`

	_ struct{} `quiet:"memoryLimit image configMaps secrets env envVars envFrom envSecretKeyRefs volumeMounts podSecurityContext podName javaOptions lifecycle kubernetesMaster serviceAnnotations serviceLabels ports deleteOnTermination"`
}

// sparkReader resolves the settings of a SparkApplication and keeps the first error.
type sparkReader struct {
	*sparkSpec
	o   *Object
	err error
}

// sparkSetting is a value with its position. Its text is empty if it is not set.
type sparkSetting struct {
	text string
	at   Path
}

// setting returns the value of the spec's field at a path, or else an entry of sparkConf.
func (r *sparkReader) setting(key, value string, path ...any) sparkSetting {
	if value != "" {
		return sparkSetting{value, specPath.To(path...)}
	}
	return sparkSetting{r.Conf["spark."+key], specPath.To("sparkConf", "spark."+key)}
}

func (r *sparkReader) check(ok bool, s sparkSetting, expected string) {
	if !ok && r.err == nil {
		r.err = r.o.Fail(s.at, "%s: expected %s", decode.Quote(s.text), expected)
	}
}

func (r *sparkReader) count(s sparkSetting, otherwise string) int64 {
	n, err := strconv.ParseUint(cmp.Or(s.text, otherwise), 10, 31)
	r.check(err == nil, s, "a whole number of at least 0")
	return int64(n)
}

func (r *sparkReader) factor(s sparkSetting, otherwise float64) float64 {
	if s.text == "" {
		return otherwise
	}
	x, err := strconv.ParseFloat(s.text, 64)
	r.check(err == nil && x >= 0 && x <= 1000, s, "a factor such as 0.1")
	return x
}

var jvmSize = regexp.MustCompile(`^(\d{1,15})(?:([kmgt])(?:i?b|i)?|(b))?$`)

// mebibytes reads a size of the JVM, whose units are binary. unit applies to a plain number.
func (r *sparkReader) mebibytes(s sparkSetting, unit string, otherwise int64) int64 {
	m := jvmSize.FindStringSubmatch(strings.ToLower(s.text))
	if r.check(m != nil || s.text == "", s, "a size such as 512m or 8g"); m == nil {
		return otherwise
	}
	n, _ := strconv.ParseFloat(m[1], 64)
	return int64(min(1<<40, math.Ldexp(n, 10*strings.Index("bkmgt", cmp.Or(m[2], m[3], unit))-20)))
}

// memory returns the MiB that Spark requests for a pod: the heap, its overhead, and for an executor
// the memory of Python and off the heap.
func (r *sparkReader) memory(role string, p *sparkPod) int64 {
	const minOverhead = 384
	factor := 0.1
	if r.Type == "Python" || r.Type == "R" {
		factor = 0.4
	}
	factor = r.factor(r.setting("kubernetes.memoryOverheadFactor", r.OverheadFactor, "memoryOverheadFactor"), factor)
	factor = r.factor(r.setting(role+".memoryOverheadFactor", ""), factor)
	n := r.mebibytes(r.setting(role+".memory", p.Memory, role, "memory"), "m", 1024)
	n += r.mebibytes(r.setting(role+".memoryOverhead", p.MemoryOverhead, role, "memoryOverhead"), "m",
		max(minOverhead, int64(factor*float64(n))))
	if role == "executor" && r.Type == "Python" {
		n += r.mebibytes(r.setting("executor.pyspark.memory", ""), "m", 0)
	}
	if role == "executor" && r.Conf["spark.memory.offHeap.enabled"] == "true" {
		n += r.mebibytes(r.setting("memory.offHeap.size", ""), "b", 0)
	}
	return n
}

func (r *sparkReader) requests(role string, p *sparkPod) Amounts {
	cpu := r.setting("kubernetes."+role+".request.cores", p.CoreRequest)
	if cpu.text == "" {
		cpu = r.setting(role+".cores", p.Cores)
	}
	a := Amounts{"cpu": cmp.Or(cpu.text, "1"), "memory": strconv.FormatInt(r.memory(role, p), 10) + "Mi"}
	r.check(isAmount(a["cpu"]), cpu, "a number of cores")
	if gpus := r.setting(role+".resource.gpu.amount", p.GPU.Quantity, role, "gpu"); r.count(gpus, "0") > 0 {
		vendor := cmp.Or(r.Conf["spark."+role+".resource.gpu.vendor"], "nvidia.com")
		a[cmp.Or(p.GPU.Name, vendor+"/gpu")] = gpus.text
	}
	return a
}

func (r *sparkReader) part(role string, p *sparkPod) part {
	out := part{name: role, count: 1, template: p.Template, at: specPath.To(role, "template"),
		labels: map[string]string{"spark-role": role}}
	selector := map[string]string{}
	for _, prefix := range []string{"spark.kubernetes.", "spark.kubernetes." + role + "."} {
		for key, value := range r.Conf {
			if label, ok := strings.CutPrefix(key, prefix+"node.selector."); ok {
				selector[label] = value
			}
		}
	}
	p.NodeSelector = lists.Merged(selector, r.NodeSelector, p.NodeSelector)
	overlay(&out.template, &PodTemplate{Metadata: Metadata{Labels: p.Labels, Annotations: p.Annotations}, Spec: p.PodSpec})
	spec := &out.template.Spec
	if len(spec.Containers) == 0 {
		out.addContainer(Resources{})
	}
	main := max(0, slices.IndexFunc(spec.Containers, func(c Container) bool { return c.Name == "spark-kubernetes-"+role }))
	own := &spec.Containers[main].Resources
	own.Requests = lists.Merged(own.Requests, r.requests(role, p))
	spec.Containers, spec.InitContainers = append(spec.Containers, p.Sidecars...), append(spec.InitContainers, p.InitContainers...)
	booked := *spec
	booked.Containers = slices.Clone(spec.Containers)
	booked.Containers[main].Resources = Resources{Requests: r.bookedRequests(role, p)}
	out.booked = &booked
	return out
}

// bookedRequests returns the CPU and memory that Kueue books for Spark's container before 0.20. It reads
// neither cores nor sparkConf, and adds no overhead.
func (r *sparkReader) bookedRequests(role string, p *sparkPod) Amounts {
	a := Amounts{}
	if cpu := cmp.Or(p.CoreRequest, p.CoreLimit); cpu != "" {
		a["cpu"] = cpu
	}
	if p.Memory != "" {
		heap := r.mebibytes(r.setting(role+".memory", p.Memory, role, "memory"), "m", 0)
		a["memory"] = strconv.FormatInt(heap, 10) + "Mi"
	}
	return a
}

// readSpark makes the driver create the executors. The job needs all of them, unless dynamic
// allocation or minRegisteredResourcesRatio gives a minimum.
func readSpark(m *Manifests, o *Object) (gang, error) {
	s, g, err := readSpec[sparkSpec](m, o)
	r := &sparkReader{s, o, err}
	driver, executors := r.part("driver", &s.Driver), r.part("executor", &s.Executor)
	driver.role.EndsJob = true
	g.worksWith = 2 // after a short wait, Spark starts with any executor
	executors.after(driver.name)
	executors.count = r.count(r.setting("executor.instances", s.Executor.Instances, "executor", "instances"), "1")
	ratio := min(1, r.factor(r.setting("scheduler.minRegisteredResourcesRatio", ""), 1))
	least := int64(math.Ceil(ratio * float64(executors.count)))
	if s.Dynamic.Enabled || s.Conf["spark.dynamicAllocation.enabled"] == "true" {
		dynamic := func(field, value string) int64 {
			return r.count(r.setting("dynamicAllocation."+field, value, "dynamicAllocation", field), "0")
		}
		least = dynamic("minExecutors", s.Dynamic.Min)
		executors.count = max(1, executors.count, least, dynamic("initialExecutors", s.Dynamic.Initial))
		if dynamic("maxExecutors", s.Dynamic.Max) != executors.count {
			m.dump.unknown.add("Spark's dynamic allocation: each application keeps its initial executors")
		}
	}
	if s.Conf["spark.kubernetes.driver.podTemplateFile"]+s.Conf["spark.kubernetes.executor.podTemplateFile"] != "" {
		m.dump.unknown.add("Spark's podTemplateFile")
	}
	executors.role.MinReady = int32(max(1, least))
	g.parts, g.queue, g.class = []part{driver, executors}, s.Batch.Queue, s.Batch.PriorityClass
	g.batchScheduler = s.Scheduler
	return g, r.err
}
