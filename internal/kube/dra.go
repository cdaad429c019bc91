package kube

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Device is a device that a ResourceSlice publishes and a DeviceClass selects.
type Device struct {
	Resource         string // the extended resource that it counts as
	GPU              bool
	Product, Profile string // its attributes productName and, for a MIG slice, profile
}

// resourceOfClass names the resource that the devices of a class count as: that of Kueue's mapping,
// else the class's extended resource, else VENDOR/gpu for gpu.VENDOR, else the class itself.
func (d *Dump) resourceOfClass(class string) string {
	if c := d.Configuration; c != nil && c.T.Resources != nil {
		for _, m := range c.T.Resources.DeviceClassMappings {
			if slices.Contains(m.Classes, class) {
				return m.Name
			}
		}
	}
	if c := find(d.deviceClasses, "DeviceClass", "", class); c != nil && c.Spec.ExtendedResourceName != "" {
		return c.Spec.ExtendedResourceName
	}
	if vendor, ok := strings.CutPrefix(class, "gpu."); ok {
		return vendor + "/gpu"
	}
	return class
}

// addClaims adds the devices of a pod's claims, and returns a claim that the dump lacks, or "".
func (d *Dump) addClaims(namespace string, spec *PodSpec, to requests) (missing string) {
	for i := range d.deviceClasses {
		name, mapped := d.deviceClasses[i].T.Spec.ExtendedResourceName, d.resourceOfClass(d.deviceClasses[i].Name)
		if n := to[name]; n > 0 && name != mapped {
			delete(to, name)
			to[mapped] += n / scaleOf(name) * scaleOf(mapped)
		}
	}
	if len(spec.Claims) > 0 && len(d.Nodes) > 0 && len(d.slices) == 0 {
		d.unknown.add("the DRA devices of the nodes: add the output of " +
			"`kubectl get resourceslices.resource.k8s.io,deviceclasses.resource.k8s.io` (ResourceSlices) to the files")
	}
	for _, c := range spec.Claims {
		keepFirst(&d.beforeKueue.WithClaims, namespace)
		kind, name := "ResourceClaimTemplate", cmp.Or(c.Template, c.Claim)
		if c.Template == "" {
			kind = "ResourceClaim"
			d.unknown.add("sharing a ResourceClaim: every pod that names one gets devices of its own")
		}
		claim := find(d.claims, kind, namespace, name)
		if claim == nil {
			missing = kind + " " + namespace + "/" + name
			continue
		}
		for _, r := range claim.requests() {
			if resource := d.resourceOfClass(r.Class); !r.AdminAccess && !unlimitedClass(r.Class) {
				to[resource] += d.deviceCount(r, resource) * scaleOf(resource)
			}
		}
	}
	return missing
}

// unlimitedClass reports NVIDIA's IMEX channels, which connect a job's pods and are not scarce.
func unlimitedClass(class string) bool { return strings.HasPrefix(class, "compute-domain") }

func (d *Dump) deviceCount(r *deviceRequest, resource string) int64 {
	if r.Mode != "All" {
		return max(1, r.Count)
	}
	sizes := map[int64]bool{}
	for _, devices := range d.Devices() {
		others := func(dev Device) bool { return dev.Resource != resource }
		sizes[int64(len(slices.DeleteFunc(slices.Clone(devices), others)))] = true
	}
	if delete(sizes, 0); len(sizes) != 1 {
		d.unknown.add("allocationMode All of " + r.Class + ": it counts as the most devices that a ResourceSlice shows on a node, or one")
	}
	return slices.Max(append(sortedKeys(sizes), 1))
}

// Devices returns the DRA devices of the dump by node name. Callers must not modify the result.
func (d *Dump) Devices() map[string][]Device {
	if d.devices != nil {
		return d.devices
	}
	d.devices = map[string][]Device{}
	newest, classes := map[[2]string]int64{}, d.classSelectors()
	for i := range d.slices {
		s := &d.slices[i].T.Spec
		pool := [2]string{s.Driver, s.Pool.Name}
		newest[pool] = max(newest[pool], s.Pool.Generation)
	}
	for i := range d.slices {
		s := &d.slices[i].T.Spec
		for k := range s.Devices {
			dev := cmp.Or(s.Devices[k].Basic, &s.Devices[k])
			resource, node := d.resourceOfDevice(classes, s.Driver, dev), cmp.Or(dev.NodeName, s.NodeName)
			if resource != "" && node != "" && s.Pool.Generation == newest[[2]string{s.Driver, s.Pool.Name}] {
				d.devices[node] = append(d.devices[node], Device{resource, strings.HasPrefix(s.Driver, "gpu."),
					dev.attribute(s.Driver, s.Driver+"/productName"), dev.attribute(s.Driver, s.Driver+"/profile")})
			}
		}
	}
	return d.devices
}

// resourceOfDevice returns the resource of the class that selects a device, or "". Without
// DeviceClasses, each driver has one of its own name.
func (d *Dump) resourceOfDevice(classes []classSelector, driver string, dev *sliceDevice) (resource string) {
	if unlimitedClass(driver) {
		return ""
	}
	if len(classes) == 0 {
		return d.resourceOfClass(driver)
	}
	for _, c := range classes {
		if slices.ContainsFunc(c.terms, func(t celTerm) bool { return (dev.attribute(driver, t.attribute) == t.value) != t.equal }) {
			continue
		}
		if resource = cmp.Or(resource, c.resource); resource != c.resource {
			d.unknown.add("devices in two classes: they count as " + resource + " and not as " + c.resource)
		}
	}
	return resource
}

// attribute returns the value of DOMAIN/NAME as text, or the driver for "/".
func (dev *sliceDevice) attribute(driver, name string) string {
	if name == "/" {
		return driver
	}
	a, ok := dev.Attributes[name]
	if !ok {
		a = dev.Attributes[strings.TrimPrefix(name, driver+"/")]
	}
	return cmp.Or(a.String, a.Int, a.Bool, a.Version)
}

type classSelector struct {
	resource string
	terms    []celTerm
}

type celTerm struct {
	attribute, value string
	equal            bool
}

// celComparison is the part of CEL that drivers use in their classes: the driver or an attribute
// compared with a literal.
var celComparison = regexp.MustCompile(
	`^device\.(?:driver|attributes\['([^']+)'\](?:\.(\w+)|\['(\w+)'\]))\s*([=!])=\s*(?:'([^']*)'|(\w+))$`)

func (d *Dump) classSelectors() (classes []classSelector) {
	for i := range d.deviceClasses {
		class := &d.deviceClasses[i]
		terms, isWhole := celTerms(class.T.Spec.Selectors)
		if !isWhole {
			d.unknown.add("a selector of " + class.String() + ": terms other than == and != joined by && count as true")
		}
		classes = append(classes, classSelector{d.resourceOfClass(class.Name), terms})
	}
	return classes
}

// celTerms returns the comparisons in some selectors, and whether those have nothing else.
func celTerms(selectors []deviceSelector) (terms []celTerm, isWhole bool) {
	isWhole = true
	for _, s := range selectors {
		for term := range strings.SplitSeq(strings.ReplaceAll(s.CEL.Expression, `"`, "'"), "&&") {
			m := celComparison.FindStringSubmatch(strings.TrimSpace(term))
			if m == nil {
				isWhole = false
				continue
			}
			terms = append(terms, celTerm{m[1] + "/" + m[2] + m[3], m[5] + m[6], m[4] == "="})
		}
	}
	return terms, isWhole
}

func (c *resourceClaim) requests() (list []*deviceRequest) {
	for _, given := range slices.Concat(c.Spec.Devices.Requests, c.Spec.Spec.Devices.Requests) {
		r := cmp.Or(given.Exactly, &given.Flat)
		if len(given.First) > 0 {
			r = &given.First[0]
		}
		list = append(list, r)
	}
	return list
}
