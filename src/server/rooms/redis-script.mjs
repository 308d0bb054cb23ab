/**
 * Returns the Lua script for all room operations. It runs atomically, so concurrent relays can't overfill a room.
 * KEYS: the room hash (`state` plus a field per member; also the channel name), the sorted set of rooms by expiration
 * time, and the member's rate limit counters.
 * ARGV: the action, followed by its arguments.
 * The script uses the Redis clock and returns a rejection reason, or "" on success.
 *
 * @param {import("./limits.mjs").Limits} limits
 */
export const buildRoomScript = (limits) => `
local room, rooms, counters, action = KEYS[1], KEYS[2], KEYS[3], ARGV[1]
if action == 'probe' then
  redis.call('HSET', room, 'state', 'open')
  redis.call('DEL', room)
  redis.call('PUBLISH', room, 'closed')
  return ''
end
local state = redis.call('HGET', room, 'state')
if state == 'closed' then return 'closed' end
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)

local function extendRoomTtl()
  redis.call('PEXPIRE', room, ${limits.roomMs})
  redis.call('ZADD', rooms, now + ${limits.roomMs}, room)
  redis.call('PEXPIRE', rooms, ${limits.roomMs})
end

local function liveMembers()
  local fields, members, hasExpired = redis.call('HGETALL', room), {}, false
  for i = 1, #fields, 2 do
    if fields[i] ~= 'state' then
      local streamId, owner, expiresAt = string.match(fields[i + 1], '(%S+) (%S+) (%S+)')
      if tonumber(expiresAt) > now then members[fields[i]] = { streamId = streamId, owner = owner }
      else redis.call('HDEL', room, fields[i]); hasExpired = true end
    end
  end
  return members, hasExpired
end

local function writeLease(id, streamId, owner)
  redis.call('HSET', room, id, string.format('%s %s %.0f', streamId, owner, now + ${limits.placeMs}))
end

local function publishMembers(joinedId)
  local tokens = { 'members', joinedId }
  for id, member in pairs((liveMembers())) do tokens[#tokens + 1] = id .. ':' .. member.streamId .. ':' .. member.owner end
  redis.call('PUBLISH', room, table.concat(tokens, ' '))
end

if action == 'open' then
  redis.call('ZREMRANGEBYSCORE', rooms, 0, now)
  if not state and redis.call('ZCARD', rooms) >= ${limits.rooms} then return 'busy' end
  redis.call('HSET', room, 'state', 'open')
elseif not state then
  if action == 'renew' then publishMembers('') end
  return 'unknown'
elseif action == 'pass' then
  local from, to, bytes = ARGV[2], ARGV[3], ARGV[4]
  if redis.call('HEXISTS', room, from) == 0 then return 'not-member' end
  local messages = redis.call('HINCRBY', counters, 'messages', 1)
  if messages == 1 then redis.call('PEXPIRE', counters, ${limits.secondMs}) end
  local isOverByteLimit = redis.call('HINCRBY', counters, 'bytes', bytes) > ${limits.bytesPerSecond}
  if messages > ${limits.messagesPerSecond} or isOverByteLimit then
    redis.call('HDEL', room, from)
    publishMembers('')
    return messages > ${limits.messagesPerSecond} and 'too-many' or 'too-much'
  end
  redis.call('PUBLISH', room, 'message ' .. from .. ' ' .. to .. ' ' .. ARGV[5])
  return ''
elseif action == 'close' then
  redis.call('DEL', room)
  redis.call('HSET', room, 'state', 'closed')
  redis.call('PUBLISH', room, 'closed')
elseif action == 'join' then
  local others, guests = 0, 0
  local members, hasExpired = liveMembers()
  for id, member in pairs(members) do
    if id ~= ARGV[2] then others = others + 1; guests = guests + 1 - member.owner end
  end
  if others >= ${limits.members} or (ARGV[4] == '0' and guests >= ${limits.members - 1}) then
    if hasExpired then publishMembers('') end
    return 'full'
  end
  writeLease(ARGV[2], ARGV[3], ARGV[4])
  publishMembers(ARGV[2])
elseif action == 'leave' then
  local members, hasExpired = liveMembers()
  local isCurrentStream = members[ARGV[2]] and members[ARGV[2]].streamId == ARGV[3]
  if isCurrentStream then redis.call('HDEL', room, ARGV[2]) end
  if isCurrentStream or hasExpired then publishMembers('') end
elseif action == 'renew' then
  local members, hasExpired = liveMembers()
  for i = 2, #ARGV, 3 do
    local member = members[ARGV[i]]
    if member and member.streamId == ARGV[i + 1] then writeLease(ARGV[i], member.streamId, member.owner) else hasExpired = true end
  end
  if hasExpired then publishMembers('') end
end
extendRoomTtl()
return ''
`;
