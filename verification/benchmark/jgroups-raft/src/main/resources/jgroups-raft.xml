<config xmlns="urn:org:jgroups">
	<TCP bind_addr="127.0.0.1" bind_port="${peer.port}" port_range="0" tcp_nodelay="true"/>
	<TCPPING initial_hosts="${peer.hosts}" port_range="0"/>
	<MERGE3 min_interval="3000" max_interval="10000"/>
	<FD_SOCK2 offset="100"/>
	<FD_ALL3 timeout="20000" interval="5000"/>
	<VERIFY_SUSPECT2/>
	<pbcast.NAKACK2 use_mcast_xmit="false"/>
	<UNICAST3/>
	<pbcast.STABLE/>
	<raft.NO_DUPES/>
	<pbcast.GMS join_timeout="2000"/>
	<UFC max_credits="8M"/>
	<MFC max_credits="8M"/>
	<FRAG4 frag_size="60K"/>
	<raft.ELECTION/>
	<raft.RAFT members="0,1,2" log_class="org.jgroups.protocols.raft.InMemoryLog" log_dir="${peer.data}" log_use_fsync="false"
	           max_log_size="30M"/>
	<raft.REDIRECT/>
</config>
