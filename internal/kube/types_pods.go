package kube

// PodTemplate mirrors PodTemplateSpec.
type PodTemplate struct {
	Metadata Metadata `yaml:"metadata"`
	Spec     PodSpec  `yaml:"spec"`

	_ struct{} `core:"yes"`
}

// PodSpec holds a pod's requests and scheduling constraints.
type PodSpec struct {
	Containers     []Container       `yaml:"containers"`
	InitContainers []Container       `yaml:"initContainers"`
	Resources      Resources         `yaml:"resources"` // pod-level; replaces the containers' sum
	Overhead       Amounts           `yaml:"overhead" keys:"key" is:"amount"`
	NodeSelector   map[string]string `yaml:"nodeSelector" keys:"key" is:"value"`
	Tolerations    []Toleration      `yaml:"tolerations"`
	Affinity       struct {
		NodeAffinity *struct {
			Required *struct {
				Terms []NodeTerm `yaml:"nodeSelectorTerms" need:"yes"`

				_ struct{} `core:"yes"`
			} `yaml:"requiredDuringSchedulingIgnoredDuringExecution"`
			Preferred []struct {
				Weight     int32    `yaml:"weight" need:"yes" min:"1" max:"100"`
				Preference NodeTerm `yaml:"preference" need:"yes"`

				_ struct{} `core:"yes"`
			} `yaml:"preferredDuringSchedulingIgnoredDuringExecution"`

			_ struct{} `core:"yes"`
		} `yaml:"nodeAffinity"`
		PodAffinity     *PodAffinity `yaml:"podAffinity"`
		PodAntiAffinity *PodAffinity `yaml:"podAntiAffinity"`

		_ struct{} `core:"yes"`
	} `yaml:"affinity"`
	Spread            []SpreadConstraint `yaml:"topologySpreadConstraints"`
	NodeName          string             `yaml:"nodeName" is:"name"`
	Priority          *int32             `yaml:"priority"`
	PriorityClassName string             `yaml:"priorityClassName" is:"name"`
	PreemptionPolicy  string             `yaml:"preemptionPolicy" one:"PreemptLowerPriority Never"`
	RestartPolicy     string             `yaml:"restartPolicy" one:"Always OnFailure Never"`
	RuntimeClassName  string             `yaml:"runtimeClassName"`
	SchedulerName     string             `yaml:"schedulerName"`
	HostNetwork       bool               `yaml:"hostNetwork"`
	Claims            []podClaim         `yaml:"resourceClaims"`
	SchedulingGroup   struct {
		Name string `yaml:"podGroupName"`
	} `yaml:"schedulingGroup"`
	WorkloadRef workloadRef `yaml:"workloadRef"`

	// Irrelevant to scheduling.
	_ struct{} `core:"yes" quiet:"dnsPolicy podNetwork evictionResponders securityContext terminationGracePeriodSeconds serviceAccountName serviceAccount volumes imagePullSecrets subdomain hostname ephemeralContainers enableServiceLinks automountServiceAccountToken hostPID hostIPC shareProcessNamespace dnsConfig hostAliases setHostnameAsFQDN os hostUsers hostnameOverride"`
	_ struct{} `also:"activeDeadlineSeconds readinessGates schedulingGates"`
}

// Resources mirrors ResourceRequirements. As in the API server, requests default to limits.
type Resources struct {
	Requests Amounts `yaml:"requests" keys:"key" is:"amount"`
	Limits   Amounts `yaml:"limits" keys:"key" is:"amount"`

	_ struct{} `core:"yes" quiet:"claims"` // the pod has its claims, whichever container uses them
}

// Container holds one container's resources.
type Container struct {
	Name          string    `yaml:"name"`
	Resources     Resources `yaml:"resources"`
	RestartPolicy string    `yaml:"restartPolicy"` // Always makes an init container a sidecar
	Ports         []struct {
		HostPort int32 `yaml:"hostPort"`

		_ struct{} `core:"yes" quiet:"name containerPort protocol hostIP"`
	} `yaml:"ports"`

	_ struct{} `core:"yes" quiet:"image hostCgroupNamespace command args env envFrom volumeMounts volumeDevices imagePullPolicy workingDir securityContext terminationMessagePath terminationMessagePolicy readinessProbe livenessProbe startupProbe lifecycle stdin stdinOnce tty resizePolicy restartPolicyRules"`
}

// PodAffinity holds the terms of pod affinity or anti-affinity.
type PodAffinity struct {
	Required  []PodTerm `yaml:"requiredDuringSchedulingIgnoredDuringExecution"`
	Preferred []struct {
		Weight int32   `yaml:"weight" need:"yes" min:"1" max:"100"`
		Term   PodTerm `yaml:"podAffinityTerm" need:"yes"`

		_ struct{} `core:"yes"`
	} `yaml:"preferredDuringSchedulingIgnoredDuringExecution"`

	_ struct{} `core:"yes"`
}

// PodTerm is a term of pod affinity. Its namespaces are the pod's own if it names none.
type PodTerm struct {
	TopologyKey       string         `yaml:"topologyKey" need:"yes" is:"key"`
	LabelSelector     *LabelSelector `yaml:"labelSelector"`
	Namespaces        []string       `yaml:"namespaces"`
	NamespaceSelector *LabelSelector `yaml:"namespaceSelector"`

	_ struct{} `core:"yes" also:"matchLabelKeys mismatchLabelKeys"`
}

// LabelSelector matches objects that satisfy all its labels and expressions.
type LabelSelector struct {
	MatchLabels      map[string]string `yaml:"matchLabels" keys:"key" is:"value"`
	MatchExpressions []Expression      `yaml:"matchExpressions"`
}

// SpreadConstraint is a topology spread constraint.
type SpreadConstraint struct {
	TopologyKey        string         `yaml:"topologyKey" need:"yes" is:"key"`
	MaxSkew            int32          `yaml:"maxSkew" need:"yes" min:"1"`
	WhenUnsatisfiable  string         `yaml:"whenUnsatisfiable" one:"DoNotSchedule ScheduleAnyway"`
	MinDomains         *int32         `yaml:"minDomains" min:"1"`
	LabelSelector      *LabelSelector `yaml:"labelSelector"`
	NodeAffinityPolicy string         `yaml:"nodeAffinityPolicy" one:"Honor Ignore"`
	NodeTaintsPolicy   string         `yaml:"nodeTaintsPolicy" one:"Honor Ignore"`

	_ struct{} `core:"yes" also:"matchLabelKeys"`
}

// Expression is a condition on a label.
type Expression struct {
	Key      string   `yaml:"key" need:"yes" is:"key"`
	Operator string   `yaml:"operator" need:"yes" one:"In NotIn Exists DoesNotExist"`
	Values   []string `yaml:"values"`

	_ struct{} `core:"yes"`
}

// NodeExpression is a condition on a label of a node, which may be a number.
type NodeExpression struct {
	Key      string   `yaml:"key" need:"yes" is:"key"`
	Operator string   `yaml:"operator" need:"yes" one:"In NotIn Exists DoesNotExist Gt Lt"`
	Values   []string `yaml:"values"`

	_ struct{} `core:"yes"`
}

// NodeTerm is a term of node affinity.
type NodeTerm struct {
	MatchExpressions []NodeExpression `yaml:"matchExpressions"`
	MatchFields      []NodeExpression `yaml:"matchFields" whole:"yes"` // the hostname label stands in

	_ struct{} `core:"yes"`
}
