/**
 * The options of the Linux commands. A row has five cells: the commands, and their options that are implemented, that
 * need no implementation, that are ignored with a note, and that stop the command. Commas separate an option's names.
 * A colon marks a required value, and a question mark an optional one. An indented line continues a row. Sessions
 * before revision 6 ignore an option that is marked `-`. Source: the `--help` of the commands in Debian 12, and BusyBox's.
 */
export const optionTable = `
base64 | d,decode w,wrap: i,ignore-garbage | | |
basename | | | | a,multiple s,suffix: z,zero
cat | n,number | u | | A,show-all b,number-nonblank e E,show-ends s,squeeze-blank t T,show-tabs v,show-nonprinting
chmod | R,recursive f,silent,quiet | preserve-root no-preserve-root | c,changes v,verbose | reference:
chown chgrp | R,recursive f,silent,quiet | dereference P preserve-root no-preserve-root | c,changes v,verbose
    h,no-dereference H L | from: reference:
cmp | s,quiet,silent | | | b,print-bytes i,ignore-initial: l,verbose n,bytes:
cp | a,archive R,r,recursive p t,target-directory: v,verbose n,no-clobber i,interactive | f,force d P,no-dereference
    L,dereference H x,one-file-system remove-destination | u,update preserve? no-preserve: | attributes-only backup? b
    copy-contents l,link parents reflink? sparse: strip-trailing-slashes s,symbolic-link S,suffix:
    T,no-target-directory Z context?
cut | b,bytes: c,characters: d,delimiter: f,fields: s,only-delimited complement output-delimiter: | n | |
    z,zero-terminated
date | d,date: I,iso-8601? R,rfc-email s,set: rfc-3339: u,utc,universal | | | debug f,file: resolution r,reference:
df | h,human-readable k m T,print-type | a,all l,local P,portability v sync no-sync | H,si | B,block-size: i,inodes
    output? total t,type: x,exclude-type:
diff | q,brief u,unified | a,text d,minimal color? | normal c C: context? U: y,side-by-side | s,report-identical-files
    e,ed n,rcs W,width: left-column suppress-common-lines p,show-c-function F,show-function-line: label: t,expand-tabs
    T,initial-tab tabsize: suppress-blank-empty l,paginate r,recursive no-dereference N,new-file
    unidirectional-new-file ignore-file-name-case no-ignore-file-name-case x,exclude: X,exclude-from: S,starting-file:
    from-file: to-file: i,ignore-case E,ignore-tab-expansion Z,ignore-trailing-space b,ignore-space-change
    w,ignore-all-space B,ignore-blank-lines I,ignore-matching-lines: strip-trailing-cr D,ifdef: line-format:
    horizon-lines: speed-large-files palette:
dirname | | | | z,zero
du | a,all c,total d,max-depth: h,human-readable k m s,summarize | x,one-file-system l,count-links P,no-dereference
    apparent-size | | 0,null B,block-size: b,bytes D,dereference-args files0-from: H inodes L,dereference
    S,separate-dirs si t,threshold: time: time-style: X,exclude-from: exclude:
env | i,ignore-environment u,unset: | | | 0,null C,chdir: S,split-string: block-signal? default-signal? ignore-signal?
    list-signal-handling v,debug
fallocate | l,length: | x,posix | v,verbose | c,collapse-range d,dig-holes i,insert-range n,keep-size o,offset:
    p,punch-hole z,zero-range
free | b,bytes k,kibi m,mebi g,gibi h,human | | t,total w,wide l,lohi si | kilo mega giga tera peta tebi pebi
    v,committed s,seconds: c,count:
grep egrep fgrep | E,extended-regexp F,fixed-strings G,basic-regexp P,perl-regexp e,regexp: f,file: i,ignore-case
    w,word-regexp x,line-regexp s,no-messages v,invert-match m,max-count: n,line-number H,with-filename h,no-filename
    o,only-matching q,quiet,silent r,recursive R,dereference-recursive L,files-without-match l,files-with-matches
    c,count A,after-context: B,before-context: C,context: y a,text I color,colour? binary-files: no-ignore-case
    b,byte-offset label: include: exclude: exclude-dir: Z,null group-separator: no-group-separator |
    line-buffered U,binary | | z,null-data d,directories: D,devices: exclude-from: T,initial-tab V
gzip gunzip zcat | c,stdout d,decompress k,keep t,test | f,force n,no-name N,name q,quiet 1,fast 2 3 4 5 6 7 8 9,best |
    v,verbose | l,list L,license r,recursive rsyncable S,suffix: synchronous
head | c,bytes: n,lines: q,quiet,silent v,verbose | | | z,zero-terminated
hostname | d,domain f,fqdn,long i,ip-address I,all-ip-addresses s,short | | | a,alias A,all-fqdns b,boot y,yp,nis
    F,file:
id | g,group G,groups n,name u,user | r,real a | | Z,context z,zero
ln | s,symbolic f,force n,no-dereference T,no-target-directory | | v,verbose i,interactive | backup? b d,F,directory
    L,logical P,physical r,relative S,suffix: t,target-directory:
ls | a,all A,almost-all d,directory F,classify h,human-readable l n,numeric-uid-gid p r,reverse R,recursive S t 1
    L,dereference C color? | k,kibibytes N,literal q,hide-control-chars H,dereference-command-line | i,inode s,size g
    o G,no-group U v X x m c u w,width: Z,context time-style: full-time group-directories-first sort: | author
    b,escape block-size: B,ignore-backups D,dired f file-type format: si dereference-command-line-symlink-to-dir hide:
    hyperlink? indicator-style: I,ignore: show-control-chars Q,quote-name quoting-style: time: T,tabsize: zero
md5sum sha256sum | | t,text | b,binary | c,check tag z,zero ignore-missing quiet status strict w,warn
mkdir | m,mode: p,parents v,verbose | | | Z context?
mktemp | d,directory p: | q,quiet | t tmpdir? suffix: | u,dry-run
mount | t,types: o,options: r,read-only w,rw,read-write B,bind R,rbind a,all | l,show-labels n,no-mtab v,verbose | |
    c,no-canonicalize f,fake F,fork T,fstab: i,internal-only m,mkdir? options-mode: options-source:
    options-source-force O,test-opts: source: target: target-prefix: N,namespace: L,label: U,uuid: M,move make-shared
    make-slave make-private make-unbindable make-rshared make-rslave make-rprivate make-runbindable
mountpoint | q,quiet | | | d,fs-devno n x,devno
mv | t,target-directory: v,verbose n,no-clobber i,interactive | f,force | u,update | backup? b strip-trailing-slashes
    S,suffix: T,no-target-directory Z,context
nc | l,listen p: s: w,wait: z v,verbose | n 4 N d q: | k,keep-open i: u,udp | e: c: f: o: 6 C
netstat | r,route a,all l,listening t,tcp u,udp p,programs | n,numeric W,wide 4 | e,extend o,timers w,raw x,unix |
    i,interfaces s,statistics c,continuous 6
nice | | n,adjustment: | |
nl | | | b,body-numbering: w,number-width: s,number-separator: n,number-format: | d,section-delimiter:
    f,footer-numbering: h,header-numbering: i,line-increment: l,join-blank-lines: p,no-renumber
    v,starting-line-number:
nproc | | all | | ignore:
paste | d,delimiters: s,serial | | | z,zero-terminated
pgrep | f,full x,exact | | l,list-name a,list-full | d,delimiter: v,inverse w,lightweight c,count g,pgroup: G,group:
    i,ignore-case n,newest o,oldest O,older: P,parent: s,session: t,terminal: u,euid: U,uid: F,pidfile:
    L,logpidfile r,runstates: A,ignore-ancestors cgroup: ns: nslist:
pidof | | x | s | c o:
ping | c: W: w: | n 4 | s: i: I: t: p: q A v D O M: | 6 f b
printenv | | | | 0,null
readlink | f,canonicalize e,canonicalize-existing | q,quiet s,silent | n,no-newline | m,canonicalize-missing v,verbose
    z,zero
realpath | | e,canonicalize-existing P,physical q,quiet | | m,canonicalize-missing L,logical relative-to:
    relative-base: s,strip,no-symlinks z,zero
rev | | | | 0,zero
rm | f,force r,R,recursive v,verbose | preserve-root? no-preserve-root one-file-system | i I interactive? | d,dir
rmdir | | | v,verbose | ignore-fail-on-non-empty p,parents
route | | n 4 | e v | A: 6
sed | n,quiet,silent e,expression: f,file: E,r,regexp-extended i,in-place? l,line-length: s,separate z,null-data |
    u,unbuffered follow-symlinks | | debug -posix sandbox b,binary
seq | s,separator: w,equal-width | | | f,format:
sort | b,ignore-leading-blanks f,ignore-case g,general-numeric-sort h,human-numeric-sort n,numeric-sort r,reverse
    V,version-sort k,key: o,output: s,stable t,field-separator: u,unique d,dictionary-order i,ignore-nonprinting
    M,month-sort c,check C sort: | S,buffer-size: T,temporary-directory: parallel: | | R,random-sort random-source:
    batch-size: compress-program: debug files0-from: m,merge z,zero-terminated
ss | n,numeric a,all l,listening p,processes t,tcp u,udp H,no-header | 4,ipv4 O,oneline | o,options e,extended
    m,memory i,info r,resolve | T,threads tipcinfo s,summary tos cgroup b,bpf E,events Z,context z,contexts 6,ipv6
    0,packet M,mptcp S,sctp d,dccp w,raw x,unix tipc vsock xdp f,family: K,kill inet-sockopt A,query,socket: D,diag:
    F,filter: N,net:
stat | c,format: L,dereference | | | f,file-system cached: printf: t,terse
tac | | | | b,before r,regex s,separator:
tail | c,bytes: n,lines: q,quiet,silent f,follow F retry s,sleep-interval: v,verbose | | | max-unchanged-stats: pid:
    z,zero-terminated
tee | a,append | i,ignore-interrupts p | | output-error?
timeout | | foreground k,kill-after: | s,signal: v,verbose preserve-status | t:
top | | b n: c w? | d: m H o: 1 i | p: u:
touch | c,no-create | f h,no-dereference a m | d,date: r,reference: t: | time:
tr | c,C,complement d,delete s,squeeze-repeats t,truncate-set1 | | |
uname | a,all s,kernel-name n,nodename r,kernel-release v,kernel-version m,machine o,operating-system | | |
    p,processor i,hardware-platform
uniq | c,count d,repeated i,ignore-case u,unique D f,skip-fields: s,skip-chars: w,check-chars: | | | all-repeated?
    group? z,zero-terminated
uptime | | | p,pretty | s,since
watch | n,interval: t,no-title | c,color x,exec p,precise w,no-wrap b,beep | d,differences | e,errexit g,chgexit
    q,equexit:
wc | c,bytes m,chars l,lines L,max-line-length w,words | | | files0-from:
which | | | a,all | s
xargs | 0,null I: L: n,max-args: r,no-run-if-empty t,verbose a,arg-file: d,delimiter: i,replace? l,max-lines? |
    x,exit | P,max-procs: | -s,max-chars: E: e,eof? o,open-tty p,interactive process-slot-var: show-limits`;
