/** Source: kubernetes v1.32 k8s.io/api/core/v1/well_known_labels.go, LabelTopologyZone. */
export const ZONE_LABEL = 'topology.kubernetes.io/zone';

/** kubeadm's default for `--service-cluster-ip-range`. */
export const SERVICE_SUBNET = '10.96.0.0/12';
