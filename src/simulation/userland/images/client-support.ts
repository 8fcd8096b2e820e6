import { Support } from '../../contracts/support.ts';

export const mongoMethods = new Support({
  title: 'mongosh methods',
  label: (name) => `${name}() in mongosh`,
  implemented: 'db.dropDatabase db.getCollection db.getCollectionNames db.getName db.getSiblingDB db.version',
  implementedText: 'finding, inserting, updating and deleting documents, and `ping`',
  noted: {
    'db.hello': 'it does nothing, and always reports success',
    'db.adminCommand db.createCollection db.createUser db.runCommand rs.add rs.initiate rs.status':
      'it does nothing, and reports success unless a person runs it',
  },
  unsupported: { 'db.* rs.* sh.* aggregate bulkWrite distinct findOneAndUpdate replaceOne': 'it fails here' },
});

export const redisCommands = new Support({
  title: 'Redis commands',
  label: (name) => `Redis' ${name.toUpperCase()}`,
  implemented: '',
  implementedText: 'the common commands for strings, lists, hashes and sets',
  unsupported: {
    [`acl bgrewriteaof bit* bl* br* bz* client cluster command copy debug discard dump eval* exec failover function geo*
      hello hscan lastsave latency linsert lmove lpos memory migrate module monitor move multi object pf* psubscribe
      publish pubsub replicaof restore script sdiff* sentinel shutdown slaveof slowlog sort sscan subscribe time
      unwatch wait watch x* zscan`]: "it's an unknown command here",
  },
});
