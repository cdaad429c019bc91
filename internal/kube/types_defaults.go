package kube

// These objects complete a pod's requests or a node's devices.

type limitRange struct {
	Head     `yaml:",inline"`
	Metadata Metadata `yaml:"metadata"`
	Spec     struct {
		Limits []limitRangeItem `yaml:"limits"`
	} `yaml:"spec"`
}

type limitRangeItem struct {
	Type           string  `yaml:"type" need:"yes"`
	Default        Amounts `yaml:"default" keys:"key" is:"amount"`
	DefaultRequest Amounts `yaml:"defaultRequest" keys:"key" is:"amount"`
	Min            Amounts `yaml:"min" keys:"key" is:"amount"`
	Max            Amounts `yaml:"max" keys:"key" is:"amount"`

	_ struct{} `core:"yes" also:"maxLimitRequestRatio"`
}

type runtimeClass struct {
	Head     `yaml:",inline"`
	Metadata Metadata `yaml:"metadata"`
	Overhead struct {
		PodFixed Amounts `yaml:"podFixed" keys:"key" is:"amount"`
	} `yaml:"overhead"`
	Scheduling struct {
		NodeSelector map[string]string `yaml:"nodeSelector" keys:"key" is:"value"`
		Tolerations  []Toleration      `yaml:"tolerations"`
	} `yaml:"scheduling"`

	_ struct{} `core:"yes" quiet:"handler"`
}

type namespace struct {
	Head     `yaml:",inline"`
	Metadata Metadata `yaml:"metadata"`

	_ struct{} `quiet:"spec"`
}

type podClaim struct {
	Claim    string `yaml:"resourceClaimName"`
	Template string `yaml:"resourceClaimTemplateName"`

	_ struct{} `core:"yes" quiet:"name"`
}

// resourceClaim is a ResourceClaim, or a ResourceClaimTemplate, which nests its spec.
type resourceClaim struct {
	Head     `yaml:",inline"`
	Metadata Metadata `yaml:"metadata"`
	Spec     struct {
		Devices deviceClaim `yaml:"devices"`
		Spec    struct {
			Devices deviceClaim `yaml:"devices"`
		} `yaml:"spec"`

		_ struct{} `quiet:"metadata"`
	} `yaml:"spec"`
}

type deviceClaim struct {
	Requests []struct {
		Exactly *deviceRequest  `yaml:"exactly"`
		First   []deviceRequest `yaml:"firstAvailable" whole:"yes"` // only the first is tried
		Flat    deviceRequest   `yaml:",inline"`                    // v1beta1
	} `yaml:"requests"`

	_ struct{} `core:"yes" also:"constraints" quiet:"config"`
}

type deviceRequest struct {
	Class       string           `yaml:"deviceClassName"`
	Mode        string           `yaml:"allocationMode" one:"ExactCount All"`
	Count       int64            `yaml:"count" min:"0" max:"1000000"`
	AdminAccess bool             `yaml:"adminAccess"`
	Selectors   []deviceSelector `yaml:"selectors"`

	_ struct{} `core:"yes" quiet:"name" also:"tolerations capacity"`
}

type deviceSelector struct {
	CEL struct {
		Expression string `yaml:"expression"`
	} `yaml:"cel"`
}

type deviceClass struct {
	Head     `yaml:",inline"`
	Metadata Metadata `yaml:"metadata"`
	Spec     struct {
		Selectors            []deviceSelector `yaml:"selectors"`
		ExtendedResourceName string           `yaml:"extendedResourceName" is:"key"`

		_ struct{} `core:"yes" quiet:"config"`
	} `yaml:"spec"`
}

type resourceSlice struct {
	Head     `yaml:",inline"`
	Metadata Metadata `yaml:"metadata"`
	Spec     struct {
		Driver   string `yaml:"driver" need:"yes"`
		NodeName string `yaml:"nodeName"`
		Pool     struct {
			Name       string `yaml:"name"`
			Generation int64  `yaml:"generation"`

			_ struct{} `quiet:"resourceSliceCount"`
		} `yaml:"pool"`
		Devices []sliceDevice `yaml:"devices"`

		_ struct{} `core:"yes" also:"nodeSelector allNodes sharedCounters" quiet:"perDeviceNodeSelection"`
	} `yaml:"spec"`
}

type sliceDevice struct {
	Basic      *sliceDevice `yaml:"basic"` // v1beta1
	NodeName   string       `yaml:"nodeName"`
	Attributes map[string]struct {
		String  string `yaml:"string"`
		Int     string `yaml:"int"`
		Bool    string `yaml:"bool"`
		Version string `yaml:"version"`
	} `yaml:"attributes"`

	_ struct{} `core:"yes" quiet:"name capacity bindsToNode bindingConditions bindingFailureConditions"`
	_ struct{} `also:"consumesCounters nodeSelector allNodes taints allowMultipleAllocations"`
}
