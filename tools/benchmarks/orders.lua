-- Pays orders with wrk (one thread). Arguments: calls per order (1 or 2), the mean pause of a connection in ms,
-- and a prefix for order numbers. Prints "result PAID FAILED CPU_SECONDS".
local json = { ["Content-Type"] = "application/json" }
local calls, prefix, worker
local started, unpaid = 0, {}

function setup(thread)
  worker = thread
end

function init(args)
  calls, prefix = tonumber(args[1]), args[3]
  paid = 0
  local pause = tonumber(args[2])
  if pause > 0 then
    delay = function() return pause * (0.5 + math.random()) end
  end
end

function request()
  if #unpaid > 0 then
    return wrk.format("POST", "/orders/" .. table.remove(unpaid) .. "/pay", {}, "")
  end
  started = started + 1
  local order = ('"customerEmail":"customer%d@example.com","totalAmount":15000000'):format(started)
  if calls == 2 then
    return wrk.format("POST", "/orders", json, "{" .. order .. "}")
  end
  return wrk.format("POST", "/payments", json, ('{"orderNumber":"%s-%d",%s}'):format(prefix, started, order))
end

function response(status, _, body)
  if status == 201 and calls == 2 then
    table.insert(unpaid, body:match('"id":"(.-)"'))
  elseif status < 300 then
    paid = paid + 1
  end
end

function done(summary)
  local failed = 0
  for _, count in pairs(summary.errors) do failed = failed + count end
  print(("result %d %d %f"):format(worker:get("paid"), failed, os.clock()))
end
