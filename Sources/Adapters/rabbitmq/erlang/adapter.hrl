%% The names that several modules share.

%% RabbitMQ's own Raft groups: their keys in a look, and the names of their processes.
-define(QUORUMS, #{<<"Khepri">> => rabbitmq_metadata, <<"stream coordinator">> => rabbit_stream_coordinator}).
%% The processes that write the write-ahead log (WAL) of a node's quorum queues, and that of RabbitMQ's own Raft groups.
-define(QUEUE_WAL, ra_log_wal).
-define(QUORUM_WAL, ra_coordination_log_wal).
%% The alarm of all nodes while Mnesia is split.
-define(SPLIT, 'network partition in Mnesia').
%% The alarm of a node whose Raft system has given up, as it does on a full disk. RabbitMQ does not start it again.
-define(RAFT_DOWN, 'all quorum queues have stopped').
