// Importing this file loads every lazy module at once. The server, the tests and the benchmarks do that; the worker must not.
import { regexpModule } from '../apimachinery/regexp/lazy.ts';
import * as regexp from '../apimachinery/regexp/safe-regexp.ts';
import * as policyFilter from '../components/cni/policy/filter.ts';
import { policyFilterModule } from '../components/cni/policy/lazy.ts';
import { proxyModesModule } from '../components/kube-proxy/lazy.ts';
import * as proxyModes from '../components/kube-proxy/other-modes.ts';
import { apiFeaturesModule } from '../components/kube-apiserver/lazy.ts';
import * as apiFeatures from '../components/kube-apiserver/rare-features.ts';
import { controllersModule } from '../components/kube-controller-manager/lazy.ts';
import * as controllers from '../components/kube-controller-manager/rare-controllers.ts';
import { raftModule } from '../components/etcd/lazy.ts';
import * as raft from '../components/etcd/cluster-member.ts';
import { rareValidationModule } from '../kinds/lazy.ts';
import * as rareValidation from '../kinds/rare-validation.ts';
import * as kubeadm from '../components/kubeadm/index.ts';
import * as helm from '../components/helm/run.ts';
import { kustomizeModule, rareCommandsModule } from '../components/kubectl/lazy.ts';
import * as kustomize from '../components/kubectl/manifest/kustomize/build.ts';
import * as rareCommands from '../components/kubectl/rare-commands.ts';
import { nfsModule } from '../components/kubelet/volumes/lazy.ts';
import * as nfs from '../components/kubelet/volumes/nfs.ts';
import { definitionValidationModule } from '../kinds/apiextensions/lazy.ts';
import * as definitionValidation from '../kinds/apiextensions/extensions.ts';
import * as cron from '../kinds/batch/cron.ts';
import { cronModule } from '../kinds/batch/lazy.ts';
import * as cel from '../kinds/cel/environment.ts';
import { celModule } from '../kinds/cel/lazy.ts';
import * as aggregator from '../components/kube-apiserver/aggregator/aggregator.ts';
import { aggregatorModule } from '../components/kube-apiserver/aggregator/lazy.ts';
import { openApiModule } from '../components/kube-apiserver/discovery/lazy.ts';
import * as openApi from '../components/kube-apiserver/discovery/openapi-documents.ts';
import * as jsonErrors from '../kinds/json-errors/json-errors.ts';
import { jsonErrorsModule } from '../kinds/json-errors/lazy.ts';
import '../kinds/schema/every-version.ts';
import * as laterDescriptions from '../kinds/schema/later-descriptions.ts';
import * as fieldOrder from '../kinds/schema/in-go-order.ts';
import { fieldOrderModule, laterDescriptionsModule } from '../kinds/schema/lazy.ts';
import * as daemons from '../userland/daemons/index.ts';
import * as images from '../userland/images/families.ts';
import * as javascript from '../userland/javascript/javascript.ts';
import {
  daemonsModule,
  imagesModule,
  javascriptModule,
  jqModule,
  nginxNotesModule,
  pythonModule,
  shellModule,
  toolsModule,
} from '../userland/lazy.ts';
import * as python from '../userland/python/python.ts';
import * as shell from '../userland/shell/language.ts';
import * as tools from '../userland/tools/containers.ts';
import * as nginxNotes from '../userland/nginx/notes.ts';
import * as jq from '../userland/tools/jq/jq.ts';
import * as cloud from './assembly/cloud-module.ts';
import * as completions from './queries/completions.ts';
import * as configuration from './configuration/index.ts';
import * as copies from './copies/copied-objects.ts';
import { copiesModule } from './copies/lazy.ts';
import * as importCommand from './commands/import.ts';
import * as kubectl from './kubectl/kubectl-module.ts';
import * as objectNotes from './kubectl/object-notes.ts';
import { cloudModule } from './assembly/lazy.ts';
import { importModule, standInsModule } from './commands/lazy.ts';
import { configurationModule } from './configuration/lazy.ts';
import { kubectlModule, objectNotesModule } from './kubectl/lazy.ts';
import { kubeadmModule } from './node-tools/lazy.ts';
import { completionsModule, manifestAnswersModule, schemaAnswersModule } from './queries/lazy.ts';
import { restoreModule } from './restore/lazy.ts';
import { helmModule, terminalsModule } from './terminal/lazy.ts';
import * as manifestAnswers from './queries/manifest-answers.ts';
import * as restore from './restore/restore.ts';
import * as schemaAnswers from './queries/schema-answers.ts';
import * as standIns from './commands/stand-ins.ts';
import * as terminals from './terminal/terminals.ts';

aggregatorModule.provide(aggregator);
apiFeaturesModule.provide(apiFeatures);
celModule.provide(cel);
cloudModule.provide(cloud);
completionsModule.provide(completions);
configurationModule.provide(configuration);
controllersModule.provide(controllers);
copiesModule.provide(copies);
cronModule.provide(cron);
daemonsModule.provide(daemons);
definitionValidationModule.provide(definitionValidation);
fieldOrderModule.provide(fieldOrder);
openApiModule.provide(openApi);
helmModule.provide(helm);
imagesModule.provide(images);
importModule.provide(importCommand);
javascriptModule.provide(javascript);
jqModule.provide(jq);
nginxNotesModule.provide(nginxNotes);
kubeadmModule.provide(kubeadm);
kubectlModule.provide(kubectl);
kustomizeModule.provide(kustomize);
manifestAnswersModule.provide(manifestAnswers);
nfsModule.provide(nfs);
objectNotesModule.provide(objectNotes);
policyFilterModule.provide(policyFilter);
proxyModesModule.provide(proxyModes);
pythonModule.provide(python);
rareCommandsModule.provide(rareCommands);
raftModule.provide(raft);
rareValidationModule.provide(rareValidation);
regexpModule.provide(regexp);
restoreModule.provide(restore);
jsonErrorsModule.provide(jsonErrors);
laterDescriptionsModule.provide(laterDescriptions);
schemaAnswersModule.provide(schemaAnswers);
shellModule.provide(shell);
standInsModule.provide(standIns);
terminalsModule.provide(terminals);
toolsModule.provide(tools);
