// The entry of `kubeletFeaturesModule`.
export { kubeletPage } from './pages.ts';
export { HookRunner } from './runtime/hooks.ts';
export { KubeletServer } from './server.ts';
export { ClaimVolumes } from './volumes/claim-volumes.ts';
export { mountNfs } from './volumes/nfs.ts';
