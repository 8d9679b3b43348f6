/// The page `/members`: how each member does, and changes of the membership. [MembersArea] lists
/// the members, [Membership] changes them, and [StartSteps] says how to start a new one.
package kv.admin.members;
