/// Values as people read them.
///
/// [ValueForms] recognises JSON, YAML and objects of Kubernetes, and converts a value to the forms
/// in which it can be shown. [KubernetesObject] decodes the binary form that Kubernetes stores,
/// with the names of [KubernetesTypes].
package kv.client.values;
