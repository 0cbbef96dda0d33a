using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.Intrinsics;
using System.Text;

namespace Gossip.Methods.Kernels;

/// <summary>
/// A small assembler for one loop over the processor's widest registers. Arguments are pointers to doubles, taken at the
/// loop's running offset. Each coordinate is computed by itself, so all widths give the same bits.
/// Loops that differ only in their constants share their machine code, so a method that changes its constants compiles once.
/// </summary>
internal sealed class VectorCode
{
    // registers that the processor lacks would work too, but take many times as long to compile
    private static readonly (Type Operations, Type Register, int Lanes) Widest =
        Vector512.IsHardwareAccelerated ? (typeof(Vector512), typeof(Vector512<double>), 8)
        : Vector256.IsHardwareAccelerated ? (typeof(Vector256), typeof(Vector256<double>), 4)
        : (typeof(Vector128), typeof(Vector128<double>), 2);

    private static readonly MethodInfo LoadVectorMethod = Find(nameof(Vector512.LoadAligned), 1);
    private static readonly MethodInfo StoreVectorMethod = Find(nameof(Vector512.StoreAligned), 2);
    private static readonly MethodInfo MultiplyMethod = Find(nameof(Vector512.Multiply), 2);
    private static readonly MethodInfo SubtractMethod = Find(nameof(Vector512.Subtract), 2);
    private static readonly MethodInfo FusedMethod = Find(nameof(Vector512.FusedMultiplyAdd), 3);
    private static readonly MethodInfo CreateMethod = Find(nameof(Vector512.Create), 1);

    private static readonly ConcurrentDictionary<string, DynamicMethod> Compiled = new();

    /// <summary>Names every operation with its operands, but for the values of constants.</summary>
    private readonly StringBuilder _shape = new();

    /// <summary>The first is unused: it gives a loop without constants an address to take.</summary>
    private readonly List<double> _constants = [0];

    private readonly DynamicMethod _method;
    private readonly ILGenerator _il;
    private readonly LocalBuilder _offset, _firstConstant;

    public VectorCode(string name, int arguments)
    {
        Type[] types = [typeof(double[]), .. Enumerable.Repeat(typeof(double*), arguments)];
        _method = new DynamicMethod(name, typeof(void), types, typeof(VectorCode).Module, skipVisibility: true);
        _il = _method.GetILGenerator();
        _offset = _il.DeclareLocal(typeof(nint));
        _firstConstant = _il.DeclareLocal(typeof(double).MakeByRefType());
        _shape.Append(arguments);
    }

    /// <summary>Emits <paramref name="body"/> once, to run for every block of the first <paramref name="length"/> doubles.</summary>
    public void Loop(int length, Action body)
    {
        Label top = _il.DefineLabel();
        Note('n', length);
        _il.Emit(OpCodes.Ldarg_0);
        _il.Emit(OpCodes.Ldc_I4_0);
        _il.Emit(OpCodes.Ldelema, typeof(double));
        _il.Emit(OpCodes.Stloc, _firstConstant);
        _il.Emit(OpCodes.Ldc_I4_0);
        _il.Emit(OpCodes.Conv_I);
        _il.Emit(OpCodes.Stloc, _offset);
        _il.MarkLabel(top);
        body();
        _il.Emit(OpCodes.Ldloc, _offset);
        Offset(Widest.Lanes);
        _il.Emit(OpCodes.Stloc, _offset);
        _il.Emit(OpCodes.Ldloc, _offset);
        _il.Emit(OpCodes.Ldc_I8, (long)length * sizeof(double));
        _il.Emit(OpCodes.Conv_I);
        _il.Emit(OpCodes.Blt, top);
        _il.Emit(OpCodes.Ret);
    }

    public TDelegate Finish<TDelegate>() where TDelegate : Delegate =>
        Compiled.GetOrAdd(_shape.ToString(), _method).CreateDelegate<TDelegate>(_constants.ToArray());

    public LocalBuilder LoadVector(int argument) => LoadRow(argument, 0);

    /// <summary>The block of the row that starts <paramref name="start"/> doubles after the argument.</summary>
    public LocalBuilder LoadRow(int argument, int start)
    {
        Address(argument, start);
        Call(LoadVectorMethod);
        return Keep();
    }

    public void StoreVector(int argument, LocalBuilder value) => StoreRow(argument, 0, value);

    public void StoreRow(int argument, int start, LocalBuilder value)
    {
        Push(value);
        Address(argument, start);
        Call(StoreVectorMethod);
    }

    /// <summary>sum + entry·row, with flow entry k read from memory and spread over all lanes.</summary>
    public LocalBuilder AddEntryTimes(LocalBuilder? sum, int entriesArgument, int k, LocalBuilder row)
    {
        PushArgument(entriesArgument);
        Offset(k * Vector512<double>.Count);
        _il.Emit(OpCodes.Ldind_R8);
        Call(CreateMethod);
        return TimesPlus(row, sum);
    }

    /// <summary>sum + factor·row.</summary>
    public LocalBuilder AddScaled(LocalBuilder sum, double factor, LocalBuilder row)
    {
        if (factor == 0) return sum;
        Constant(factor);
        return TimesPlus(row, sum);
    }

    /// <summary>A block of zeros.</summary>
    public LocalBuilder Zero()
    {
        Constant(0);
        return Keep();
    }

    /// <summary>factor·row.</summary>
    public LocalBuilder Scaled(double factor, LocalBuilder row)
    {
        if (factor == 1) return row;
        Constant(factor);
        return TimesPlus(row, null);
    }

    public LocalBuilder Subtract(LocalBuilder a, LocalBuilder b)
    {
        Push(a);
        Push(b);
        Call(SubtractMethod);
        return Keep();
    }

    private LocalBuilder TimesPlus(LocalBuilder row, LocalBuilder? sum)
    {
        Push(row);
        if (sum is not null) Push(sum);
        Call(sum is null ? MultiplyMethod : FusedMethod);
        return Keep();
    }

    private void Constant(double value)
    {
        _il.Emit(OpCodes.Ldloc, _firstConstant);
        Offset(_constants.Count);
        _il.Emit(OpCodes.Ldind_R8);
        _constants.Add(value);
        Call(CreateMethod);
    }

    private void Address(int argument, int start)
    {
        PushArgument(argument);
        _il.Emit(OpCodes.Ldloc, _offset);
        _il.Emit(OpCodes.Add);
        Offset(start);
    }

    private void Offset(int doubles)
    {
        Note('+', doubles);
        if (doubles == 0) return;
        _il.Emit(OpCodes.Ldc_I8, (long)doubles * sizeof(double));
        _il.Emit(OpCodes.Conv_I);
        _il.Emit(OpCodes.Add);
    }

    private void Push(LocalBuilder local)
    {
        Note('l', local.LocalIndex);
        _il.Emit(OpCodes.Ldloc, local);
    }

    /// <summary>The caller's arguments come after the constants, to which the delegate is bound.</summary>
    private void PushArgument(int argument)
    {
        Note('a', argument);
        _il.Emit(OpCodes.Ldarg, (short)(argument + 1));
    }

    private void Call(MethodInfo operation)
    {
        _shape.Append(operation.Name);
        _il.Emit(OpCodes.Call, operation);
    }

    private void Note(char kind, int operand) => _shape.Append(kind).Append(operand);

    private LocalBuilder Keep()
    {
        LocalBuilder local = _il.DeclareLocal(Widest.Register);
        _il.Emit(OpCodes.Stloc, local);
        return local;
    }

    /// <summary>The operation that takes vectors of doubles, a double, or a pointer to doubles.</summary>
    private static MethodInfo Find(string name, int parameters)
    {
        foreach (MethodInfo candidate in Widest.Operations.GetMethods().Where(m => m.Name == name && m.GetParameters().Length == parameters))
        {
            MethodInfo method = candidate.IsGenericMethodDefinition ? candidate.MakeGenericMethod(typeof(double)) : candidate;
            bool fits = method.GetParameters().All(p => p.ParameterType == Widest.Register
                || p.ParameterType == typeof(double*) || (name == nameof(Vector512.Create) && p.ParameterType == typeof(double)));
            bool scalar = name == nameof(Vector512.Create) && method.IsGenericMethod;
            if (fits && !scalar) return method;
        }
        throw new MissingMethodException(Widest.Operations.Name, name);
    }
}
