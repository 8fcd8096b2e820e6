import type { ConfigTypes } from '../../apimachinery/decode-config.ts';
import { fields, Support } from '../../contracts/support.ts';
import { instead } from './flag-support.ts';

const COMPONENT = 'extraArgs:[]Arg extraVolumes:[]HostPathMount extraEnvs:[]any';
const IMAGE = 'imageRepository imageTag';
const NODE = 'apiVersion kind dryRun:bool nodeRegistration:NodeRegistrationOptions skipPhases:[]string patches:any';

/** Every field of kubeadm.k8s.io/v1beta4. Source: kubernetes v1.32 cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go. */
export const configTypes: ConfigTypes = {
  InitConfiguration: `${NODE} bootstrapTokens:[]BootstrapToken localAPIEndpoint:APIEndpoint certificateKey timeouts:map[]string`,
  ClusterConfiguration: `apiVersion kind etcd:Etcd networking:Networking kubernetesVersion controlPlaneEndpoint
    apiServer:APIServer controllerManager:ControlPlaneComponent scheduler:ControlPlaneComponent dns:DNS proxy:Proxy
    certificatesDir imageRepository featureGates:map[]bool clusterName encryptionAlgorithm certificateValidityPeriod
    caCertificateValidityPeriod`,
  JoinConfiguration: `${NODE} caCertPath discovery:Discovery controlPlane:JoinControlPlane timeouts:map[]string`,
  NodeRegistrationOptions: `name criSocket taints:[]Taint kubeletExtraArgs:[]Arg ignorePreflightErrors:[]string
    imagePullPolicy imagePullSerial:bool`,
  Taint: 'key value effect timeAdded',
  BootstrapToken: 'token description ttl expires usages:[]string groups:[]string',
  APIEndpoint: 'advertiseAddress bindPort:int64',
  Etcd: 'local:LocalEtcd external:any',
  LocalEtcd: `${IMAGE} dataDir extraArgs:[]Arg extraEnvs:[]any serverCertSANs:[]string peerCertSANs:[]string`,
  Networking: 'serviceSubnet podSubnet dnsDomain',
  APIServer: `${COMPONENT} certSANs:[]string`,
  ControlPlaneComponent: COMPONENT,
  Arg: 'name value',
  HostPathMount: 'name hostPath mountPath readOnly:bool pathType',
  DNS: `${IMAGE} disabled:bool`,
  Proxy: 'disabled:bool',
  Discovery: 'bootstrapToken:BootstrapTokenDiscovery file:any tlsBootstrapToken',
  BootstrapTokenDiscovery: 'token apiServerEndpoint caCertHashes:[]string unsafeSkipCAVerification:bool',
  JoinControlPlane: 'localAPIEndpoint:APIEndpoint certificateKey',
};

const ADDED_IN_V1BETA4 =
  /\b(dryRun|timeouts|extraEnvs|imagePullSerial|disabled|proxy|encryptionAlgorithm|(caC|c)ertificateValidityPeriod)\b\S*/g;

/** In v1beta3, extra arguments are maps, and timeouts are in two other places. */
export const earlierConfigTypes: ConfigTypes = Object.fromEntries(
  Object.entries({
    ...configTypes,
    APIServer: `${configTypes['APIServer']} timeoutForControlPlane`,
    Discovery: `${configTypes['Discovery']} timeout`,
  }).map(([name, fields]) => [name, fields.replace(ADDED_IN_V1BETA4, '').replaceAll('[]Arg', 'map[]string')]),
);

/** A field that is set to what Kubeglass uses anyway, as in `kubeadm config print init-defaults`, gets no note. */
export const configurationFields = new Support({
  title: 'Fields of a kubeadm configuration file',
  implemented: fields({
    InitConfiguration: 'apiVersion kind nodeRegistration skipPhases bootstrapTokens localAPIEndpoint certificateKey',
    ClusterConfiguration: `apiVersion kind etcd networking controlPlaneEndpoint apiServer controllerManager scheduler
      dns proxy certificateValidityPeriod caCertificateValidityPeriod`,
    JoinConfiguration: 'apiVersion kind nodeRegistration discovery controlPlane',
    NodeRegistrationOptions: 'taints kubeletExtraArgs ignorePreflightErrors',
    Taint: 'key value effect',
    BootstrapToken: 'token description ttl',
    Etcd: 'local',
    LocalEtcd: 'extraArgs',
    Networking: 'podSubnet',
    APIServer: 'extraArgs extraVolumes',
    ControlPlaneComponent: 'extraArgs extraVolumes',
    Arg: 'name value',
    HostPathMount: 'name hostPath mountPath readOnly pathType',
    DNS: 'disabled',
    Proxy: 'disabled',
    Discovery: 'bootstrapToken tlsBootstrapToken',
    BootstrapTokenDiscovery: 'token apiServerEndpoint caCertHashes unsafeSkipCAVerification',
    JoinControlPlane: 'localAPIEndpoint certificateKey',
  }),
  inert: 'ClusterConfiguration.encryptionAlgorithm NodeRegistrationOptions.imagePullSerial Taint.timeAdded',
  noted: {
    'APIEndpoint.advertiseAddress APIEndpoint.bindPort': instead.address,
    'NodeRegistrationOptions.name': instead.name,
    'NodeRegistrationOptions.criSocket': instead.socket,
    'ClusterConfiguration.kubernetesVersion': instead.version,
    [fields({ ClusterConfiguration: 'imageRepository', LocalEtcd: IMAGE, DNS: IMAGE })]: instead.images,
    'Networking.serviceSubnet': instead.services,
    'Networking.dnsDomain': instead.domain,
    'ClusterConfiguration.certificatesDir JoinConfiguration.caCertPath': instead.certificates,
    'BootstrapToken.usages BootstrapToken.groups': instead.token,
    [fields({
      InitConfiguration: 'timeouts',
      JoinConfiguration: 'timeouts',
      ClusterConfiguration: 'featureGates clusterName',
      NodeRegistrationOptions: 'imagePullPolicy',
      BootstrapToken: 'expires',
      LocalEtcd: 'dataDir extraEnvs serverCertSANs peerCertSANs',
      APIServer: 'extraEnvs certSANs timeoutForControlPlane',
      ControlPlaneComponent: 'extraEnvs',
      Discovery: 'timeout',
    })]: 'it has no effect',
  },
  unsupported: {
    'InitConfiguration.dryRun JoinConfiguration.dryRun': 'nothing was done',
    'InitConfiguration.patches JoinConfiguration.patches': instead.patches,
    'JoinConfiguration.skipPhases': instead.phases,
    'Etcd.external': 'use `etcd.local`',
    'Discovery.file': instead.discovery,
  },
});
