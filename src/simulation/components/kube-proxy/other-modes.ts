// The backends for every mode except the default, iptables.
export { ipvsBackend } from './ipvs/backend.ts';
export { nftablesBackend } from './nftables/backend.ts';
export { userspaceBackend } from './userspace/backend.ts';
