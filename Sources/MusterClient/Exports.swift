// So that a subscriber needs no other import.

@_exported public import enum MusterAPI.ClusterUpdate
